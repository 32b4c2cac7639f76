// Starts a command that serves the visualizer, opens the URL that it prints in headless Chromium, and steps through a scenario.
// Usage: node visit.mjs SCENARIO COMMAND [ARGUMENT…]
// Set PAXOSCOPE_EDITING for a site that was built for editing, which has no book.
import assert from 'node:assert/strict';
import {spawn} from 'node:child_process';
import {createInterface} from 'node:readline';

import {stop, until, withPage} from '../web/browser/page.mjs';

const [scenario, program, ...words] = process.argv.slice(2);
// npx runs the server as a grandchild, so the whole process group is stopped at the end.
const server = spawn(program, words, {detached: true, stdio: ['ignore', 'pipe', 'inherit']});
try {
  let url;
  for await (const line of createInterface({input: server.stdout})) {
    url = /running at (\S+)/.exec(line)?.[1];
    if (url) break;
  }
  assert.ok(url, 'the command printed no URL');
  const {origin, hash} = new URL(url);
  await withPage({elsewhere: `${origin}/`, hash: hash || `#v1/${scenario}/`, pixels: true}, async (page, tools) => {
    await until(async () => (await tools.position())?.scenario === scenario, `${scenario} is shown`);
    const before = await tools.event();
    await tools.press('Next step');
    await until(async () => await tools.event() > before, 'the run advances');
    const picture = await page.screenshot({path: process.env.PAXOSCOPE_SCREENSHOT});
    assert.ok(picture.length > 20_000, 'the page is blank');
  });
  if (!process.env.PAXOSCOPE_EDITING) {
    const book = await fetch(`${origin}/book/`);
    assert.match(await book.text(), /What is consensus\?/);
  }
  const manual = await fetch(`${origin}/docs/`);
  assert.match(await manual.text(), /Paxoscope manual/);
  const notices = await fetch(`${origin}/notices.txt`);
  assert.match(await notices.text(), /Dear ImGui/);
} finally {
  if (server.exitCode === null) process.kill(-server.pid, 'SIGTERM');
  await stop();
}
