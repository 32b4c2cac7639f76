// Starts Debian's Firefox. It needs a screen (xvfb-run).
import {createRequire} from 'node:module';

/** Drives it by WebDriver BiDi, for which Playwright has no public name yet. `preferences` are those of about:config. */
export async function startFirefox(preferences = {}) {
  const {_bidiFirefox} = createRequire(import.meta.url)('playwright-core');
  const browser = await _bidiFirefox.launch({executablePath: '/usr/bin/firefox-esr', headless: false,
    firefoxUserPrefs: {'webgl.force-enabled': true, ...preferences}});
  const page = await browser.newPage();
  return {
    open: (url) => page.goto(url),
    evaluate: (script) => page.evaluate(`(() => {${script}})()`),
    press: () => page.keyboard.press('Space'),
    type: (text) => page.keyboard.type(text),
    close: () => browser.close(),
  };
}
