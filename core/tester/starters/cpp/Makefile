# Needs nlohmann-json: "apt install nlohmann-json3-dev" or "brew install nlohmann-json".
CXXFLAGS = -std=c++17 -g -Wall -Wextra -D_GLIBCXX_ASSERTIONS

raft: raft.cpp node.h
	$(CXX) $(CPPFLAGS) $(CXXFLAGS) -o $@ raft.cpp
