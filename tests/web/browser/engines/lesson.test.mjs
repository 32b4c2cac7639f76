// The first lesson, the way from there to the lab, and saved work, in the engines of other browsers: Firefox, and WebKitGTK for Safari.
// Both need a screen (xvfb-run).
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {serve} from '../../../../web/serve.mjs';
import {kSite} from '../../module/native.mjs';
import {kFirstLesson, until} from '../page.mjs';
import {startFirefox} from './firefox.mjs';
import {startWebKit} from './webkit.mjs';

const kMostSteps = 20;
const server = await serve(kSite);
after(() => server.close());

for (const [name, launch] of [['Firefox', startFirefox], ['WebKit', startWebKit]]) {
  test(`the first lesson in ${name}, by Space alone`, async () => {
    const browser = await launch();
    try {
      await browser.open(server.address + kFirstLesson);
      const words = () => browser.evaluate("return document.getElementById('mirror').textContent");
      const settled = () => until(() => browser.evaluate('return Boolean(window.paxoscope?.idle())'), 'the page rests');
      await settled();
      assert.match(await words(), /Replicas must never disagree like this/);
      assert.equal(await browser.evaluate("return document.getElementById('stage').checkVisibility()"), true, 'it is drawn');
      const over = () => browser.evaluate("return document.querySelector('[aria-label=\"Next lesson\"]') !== null");
      for (let steps = 0; steps < kMostSteps && !await over(); ++steps) {
        await browser.press();
        await settled();
      }
      assert.ok(await over(), await words());
    } finally {
      await browser.close();
    }
  });

  test(`from the first lesson to the lab in ${name}`, async () => {
    const browser = await launch();
    try {
      await browser.open(server.address + kFirstLesson);
      const has = (label) => browser.evaluate(`return document.querySelector('[aria-label="${label}"]') !== null`);
      await until(() => has('Open the lab'), 'the lesson begins');
      await browser.evaluate('document.querySelector(\'[aria-label="Open the lab"]\').click()');
      await until(() => has('Step forward'), 'the lab is there');
    } finally {
      await browser.close();
    }
  });

  test(`an experiment is named and saved in ${name}, and is there on the next visit`, async () => {
    const browser = await launch();
    try {
      const has = (label) => browser.evaluate(`return document.querySelector('[aria-label="${label}"]') !== null && window.paxoscope.idle()`);
      const press = async (label) => {
        await until(() => has(label), `${label} is there`);
        await browser.evaluate(`document.querySelector('[aria-label="${label}"]').click()`);
      };
      await browser.open(`${server.address}#v1/lab/raft`);
      for (const label of ['Link A–B', 'Scenario', 'Name this experiment…']) await press(label);
      await until(() => browser.evaluate("return document.activeElement.id === 'field' && window.paxoscope.idle()"), 'the name can be typed');
      await browser.type('week 6\n');
      for (const label of ['Scenario', 'My work…']) await press(label);
      await until(() => has('Open week 6'), 'the item has its name');
      await browser.open(`${server.address}icon.svg`);
      await browser.open(`${server.address}#work`);
      await press('Open week 6');
      await until(() => browser.evaluate('return /cut A-B/.test(window.paxoscope.simulation.position()?.journal)'), 'the experiment opens');
    } finally {
      await browser.close();
    }
  });
}

test('with all cookies blocked in Firefox, the lab starts and says that it cannot save', async () => {
  const browser = await startFirefox({'network.cookie.cookieBehavior': 2});
  try {
    const text = (id) => browser.evaluate(`return document.getElementById('${id}').textContent`);
    await browser.open(`${server.address}#v1/lab/raft`);
    await until(async () => await text('error-text') || browser.evaluate('return Boolean(window.paxoscope?.idle())'), 'the app starts');
    assert.equal(await text('error-text'), '');
    await browser.evaluate('document.querySelector(\'[aria-label="Link A–B"]\').click()');
    await until(async () => /Your work could not be saved/.test(await text('mirror')), 'the failure is reported');
  } finally {
    await browser.close();
  }
});
