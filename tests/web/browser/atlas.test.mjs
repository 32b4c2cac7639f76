// The partition atlas: its markup, its filter, and the runs that its results open.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import {after, test} from 'node:test';
import {HtmlValidate} from 'html-validate';
import {stop, until, withPage} from './page.mjs';

after(stop);

test('the atlas is valid HTML, fits a phone and passes axe, in both themes', async () => {
  const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
  const hash = 'atlas.html?servers=3&family=one-way&stalls=raft&fault=cut+A-C';
  await withPage({hash, ready: false, size: [390, 844], bypassCSP: true, before() {}}, async (page) => {
    await page.locator('#detail a[href]').first().waitFor();
    const {results} = await new HtmlValidate({root: true, extends: ['html-validate:standard']}).validateString(await page.content());
    assert.deepEqual(results.flatMap(({messages}) => messages.map(({message}) => message)), []);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth) <= 390);
    await page.addScriptTag({content: axe});
    for (const colorScheme of ['dark', 'light']) {
      await page.emulateMedia({colorScheme});
      const {violations} = await page.evaluate(() => globalThis.axe.run({resultTypes: ['violations']}));
      assert.deepEqual(violations.map(({id, nodes}) => `${id}: ${nodes[0].html}`), []);
    }
  });
});

test('the filter leads to a network that stalls one protocol only, and its result opens that stall', async () => {
  await withPage({hash: 'atlas.html', ready: false}, async (page, {ready}) => {
    await page.locator('#networks button').first().waitFor();
    await page.locator('#family').selectOption('sample');
    await page.locator('#servers').selectOption('3');
    assert.match(await page.locator('#scope').textContent(), /^All 36 ways/);
    await page.locator('#servers').selectOption('5');
    await page.locator('#family').selectOption('lagging');
    await page.locator('#stalls').selectOption('raft-both');
    await page.locator('#spares').selectOption('omnipaxos');
    await page.locator('.grid').first().getByRole('button', {name: /^Paper: Constrained election/}).click();
    await page.locator('#detail').getByRole('link', {name: 'Raft + PreVote and CheckQuorum'}).click();
    await ready();
    await until(() => page.evaluate(() => window.paxoscope.simulation.progress().causes[0]?.rule === 'R2'), 'the stall');
  });
});

test('a result with renamed servers opens the run that was measured', async () => {
  await withPage({hash: 'atlas.html?servers=3', ready: false}, async (page, {ready, event}) => {
    const {address, result} = await page.evaluate(async () => {
      const {linkToRun, loadAtlas} = await import('./atlas-data.js');
      const atlas = await loadAtlas();
      const raft = atlas.protocols.findIndex(({id}) => id === 'raft');
      const network = atlas.networks.findLast(({results}) => results[raft].outcome === 2 && results[raft].seed > 1);
      return {address: new URL(await linkToRun(atlas, network, raft), location.href).href, result: network.results[raft]};
    });
    await page.goto(address);
    await ready();
    await until(async () => await event() === result.event, 'the last event');
    assert.equal(await page.evaluate(() => window.paxoscope.simulation.progress().verdict), 'stuck');
    await page.evaluate(() => window.paxoscope.simulation.runToEnd());
    assert.equal(await event(), result.event);
  });
});
