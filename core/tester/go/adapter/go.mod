module adapter

// The adapter is compiled inside the solution's module, so it may use only the language of the oldest ones.
go 1.13
