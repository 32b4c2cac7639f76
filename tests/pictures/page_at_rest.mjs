// Takes a screenshot of the page once it has finished its work, which the desktop app does not wait for. Run by
// ui/pictures/generate.sh.
//   node page_at_rest.mjs OUT.png LINK [BUTTON…]
import {stop, withPage} from '../web/browser/page.mjs';

const [path, hash, ...buttons] = process.argv.slice(2);

/**
 * @param {import('playwright-core').Page} page
 * @param {{press: (name: string) => Promise<void>, settled: () => Promise<void>}} tools
 */
async function takeScreenshot(page, {press, settled}) {
  for (const name of buttons) await press(name);
  await page.mouse.move(0, 0);  // so that no tooltip opens
  await settled();
  await page.screenshot({path});
}

try {
  await withPage({hash, pixels: true}, takeScreenshot);
} finally {
  await stop();
}
