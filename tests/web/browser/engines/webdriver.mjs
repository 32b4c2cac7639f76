// Just enough of the W3C WebDriver protocol for a browser that Playwright cannot start: WebKitGTK, the engine of Safari.
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {until} from '../timing.mjs';

async function call(address, method, path, body) {
  const response = await fetch(address + path, {method, body: body && JSON.stringify(body)});
  const {value} = await response.json();
  if (!response.ok) throw new Error(`${method} ${path}: ${value.error}: ${value.message}`);
  return value;
}

/** Starts `program` on `port` and a browser by it. `close()` ends both. */
export async function startBrowser(program, port, capabilities) {
  const driver = spawn(program, [`--port=${port}`], {stdio: 'ignore'});
  const address = `http://127.0.0.1:${port}`;
  const ended = once(driver, 'exit');
  await until(() => driver.exitCode !== null || call(address, 'GET', '/status').catch(() => false), `${program} starts`);
  const {sessionId} = await call(address, 'POST', '/session', {capabilities: {alwaysMatch: capabilities}});
  const session = (method, path, body) => call(address, method, `/session/${sessionId}${path}`, body);
  return {
    open: (url) => session('POST', '/url', {url}),
    evaluate: (script) => session('POST', '/execute/sync', {script, args: []}),
    /** A key for whatever has the focus. */
    press: (key) => session('POST', '/actions', {actions: [{type: 'key', id: 'keyboard',
      actions: [{type: 'keyDown', value: key}, {type: 'keyUp', value: key}]}]}),
    /** Clicks with the mouse at a point of the viewport. */
    click: ({x, y}) => session('POST', '/actions', {actions: [{type: 'pointer', id: 'mouse',
      actions: [{type: 'pointerMove', x, y}, {type: 'pointerDown', button: 0}, {type: 'pointerUp', button: 0}]}]}),
    countWindows: async () => (await session('GET', '/window/handles')).length,
    async close() {
      await session('DELETE', '').catch(() => {});
      driver.kill();
      await ended;
    },
  };
}
