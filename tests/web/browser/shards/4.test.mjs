import {runShard} from './shard.mjs';

await runShard(import.meta.url);
