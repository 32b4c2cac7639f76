// A slow link in front of a local server. Chromium's own network emulation sometimes stalls all requests permanently on a busy machine.
import {connect, createServer} from 'node:net';
import {pipeline} from 'node:stream';
import {setTimeout as sleep} from 'node:timers/promises';

const kSliceBytes = 4096;  // Connections take turns at this size.
const kLateTimerMs = 5;  // A timer that fires late by up to this much costs no bandwidth.

/**
 * Forwards connections to `address`. Each request is delayed by `latencyMs`, and all responses share `bitsPerSecond`.
 * @param {string} address
 * @param {{latencyMs: number, bitsPerSecond: number}} link
 * @returns {Promise<{address: string, close: () => void}>}
 */
export async function slowLink(address, {latencyMs, bitsPerSecond}) {
  const {hostname, port} = new URL(address);
  const bytesPerMs = bitsPerSecond / 8 / 1000;
  let freeAtMs = 0;

  async function* delay(requests) {
    for await (const chunk of requests) yield await sleep(latencyMs, chunk);
  }

  async function* pace(responses) {
    for await (const chunk of responses) {
      for (let start = 0; start < chunk.length; start += kSliceBytes) {
        const slice = chunk.subarray(start, start + kSliceBytes);
        freeAtMs = Math.max(freeAtMs, performance.now() - kLateTimerMs) + slice.length / bytesPerMs;
        const waitMs = freeAtMs - performance.now();
        if (waitMs > 0) await sleep(waitMs);
        yield slice;
      }
    }
  }

  const proxy = createServer({noDelay: true}, (browser) => {
    const site = connect({host: hostname, port: Number(port), noDelay: true});
    const closeBoth = () => [browser, site].forEach((socket) => socket.destroy());
    pipeline(browser, delay, site, closeBoth);
    pipeline(site, pace, browser, closeBoth);
  });
  await new Promise((resolve) => proxy.listen(0, hostname, resolve));
  return {address: `http://${hostname}:${proxy.address().port}/`, close: () => proxy.close()};
}
