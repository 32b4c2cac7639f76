// What the benchmarks of the page share.
import {deflateSync} from 'node:zlib';

/** Returns the URL fragment that opens a scenario's text in the lab. */
export const linkTo = (toml, protocol = 'omnipaxos') => `#v1/~/${protocol}?seed=1&s=${deflateSync(toml).toString('base64url')}`;

/** Returns a function that reads the main thread's CPU time in ms, which other programs on the machine hardly change. */
export async function mainThreadClock(devtools) {
  await devtools.send('Performance.enable', {timeDomain: 'threadTicks'});
  return async () => 1000 * (await devtools.send('Performance.getMetrics')).metrics.find(({name}) => name === 'TaskDuration').value;
}
