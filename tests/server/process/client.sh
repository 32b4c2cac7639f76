#!/bin/sh
# One request by a client that people use:  client.sh redis-cli|curl|redis-py|ioredis PORT PAGE_PORT KEY [VALUE]
# Writes VALUE, or reads and prints the key's value. The exit code is 0 only if the server has acknowledged it.
client=$1 port=$2 page=$3
shift 3
if [ $# = 2 ]; then command=SET; else command=GET; fi
cd "$(dirname "$0")" || exit
case $client in
  redis-cli) exec redis-cli -e -p "$port" $command "$@" ;;
  curl) exec curl --silent --fail --noproxy '*' ${2:+-X PUT --data "$2"} "http://127.0.0.1:$page/keys/$1" ;;
  redis-py) exec "${PAXOSCOPE_TEST_PYTHON:-python3}" -c '
import redis, sys
from redis.backoff import NoBackoff
from redis.retry import Retry
once = Retry(NoBackoff(), 0)  # a write that is sent again may act twice
print(redis.Redis("127.0.0.1", sys.argv[1], decode_responses=True, retry=once).execute_command(*sys.argv[2:]) or "")' "$port" $command "$@" ;;
  ioredis) exec node --input-type=module -e '
import Redis from "ioredis";
const [port, ...words] = process.argv.slice(1);
const redis = new Redis(Number(port), "127.0.0.1", {retryStrategy: null});  // a write that is sent again may act twice
console.log(await redis.call(...words) ?? "");
redis.disconnect();' "$port" $command "$@" ;;
esac
exit 2
