// Starts WebKitGTK, which stands in for Safari. It needs a screen (xvfb-run).
import {readdirSync} from 'node:fs';
import {startBrowser} from './webdriver.mjs';

/** Test files may run at the same time, so each needs its own `port` for the driver. */
export async function startWebKit(port = 4455) {
  const folder = `/usr/lib/${readdirSync('/usr/lib').find((name) => name.endsWith('-linux-gnu'))}`;
  const engine = readdirSync(folder).find((name) => name.startsWith('webkit2gtk-4'));
  const browser = await startBrowser('WebKitWebDriver', port, {browserName: 'MiniBrowser',
    'webkitgtk:browserOptions': {binary: `${folder}/${engine}/MiniBrowser`, args: ['--automation']}});
  return {...browser, press: () => browser.press(' '), async type(text) {
    for (const key of text) await browser.press(key === '\n' ? '\uE007' : key);
  }};
}
