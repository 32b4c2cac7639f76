// Takes a screenshot of the live view of three real servers, after their first leader has been killed. Run by
// ui/pictures/generate.sh.
//   node live_view.mjs OUT.png
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {stop, until, withPage} from '../web/browser/page.mjs';
import {kSite} from '../web/module/native.mjs';

const kFirstPort = 7601;

/**
 * Returns the address of a server's HTTP port, or for ID 0 that of the cluster's live view.
 * @param {number} id
 */
const addressOf = (id) => `http://127.0.0.1:${kFirstPort + 1999 + id}/`;

/**
 * Writes a key through a server, retrying until the cluster has a leader.
 * @param {number} id
 * @param {string} key
 * @param {string} body
 */
const write = (id, key, body) => until(async () => (await fetch(`${addressOf(id)}keys/${key}`, {method: 'PUT', body})).ok, `writing ${key}`);

const cluster = spawn(`${process.env.PAXOSCOPE_BUILD}/paxoscope`, ['cluster', '--port', String(kFirstPort)],
  {env: {...process.env, PAXOSCOPE_SITE: kSite}});
const ended = once(cluster, 'exit');
let output = '';
for (const stream of [cluster.stdout, cluster.stderr]) stream.on('data', (bytes) => (output += bytes));

try {
  await until(() => output.includes('Live view') || cluster.exitCode !== null, 'the cluster starts');
  if (cluster.exitCode !== null) throw new Error(output);
  await write(1, 'x', '1');
  const options = {elsewhere: addressOf(0), hash: '', pixels: true, faults: true};
  await withPage(options, async (/** @type {import('playwright-core').Page} */ page) => {
    /** @param {string} text */
    const shown = (text) => until(async () => (await page.locator('#mirror').textContent())?.includes(text), text, 60_000);
    await shown('All 3 servers are responding');
    await write(1, 'y', '2');
    await shown('y=2');
    const {leader} = /** @type {{leader: number}} */ (await (await fetch(`${addressOf(1)}health`)).json());
    process.kill(Number(output.match(new RegExp(`Server ${leader} .*process (\\d+)`))?.[1]), 'SIGKILL');
    await write(leader % 3 + 1, 'z', '3');
    // The step's headline names the write before the new leader has been elected.
    const logsWithWrite = page.locator('#mirror > p', {hasText: /^[A-C]'s log: .*z=3/});
    await until(async () => await logsWithWrite.count() === 2, 'both survivors have z=3', 60_000);
    await shown('2 of 3 servers are responding');
    await page.screenshot({path: process.argv[2]});
  });
} finally {
  cluster.kill();
  await Promise.all([ended, stop()]);
}
