// A lesson and an exam in a course system: the file that the page makes is unpacked, started from its imsmanifest.xml, and talks to
// scorm-again, which plays the course system's part.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {createServer} from 'node:http';
import {createRequire} from 'node:module';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {after, test} from 'node:test';
import {activate, electLaggingServer, kElectionTask} from './assignment_steps.mjs';
import {clickButton, stop, until, withHostPage, withPage} from './page.mjs';

const kScormAgain = path.join(path.dirname(createRequire(import.meta.url).resolve('scorm-again')), 'scorm12.min.js');
// What a Moodle knows; everything else it sends as this.
const kTypes = {'.html': 'text/html', '.js': 'application/x-javascript', '.css': 'text/css', '.json': 'application/json', '.svg': 'image/svg+xml'};
const kUnknown = 'document/unknown';

after(stop);

/** Opens `hash`, makes the file by `press`, and gives the folder where it was unpacked to `body`. */
async function withScormFile(hash, make, body) {
  const folder = mkdtempSync(path.join(tmpdir(), 'paxoscope-scorm-'));
  try {
    await withPage({hash}, async (page, tools) => {
      await tools.settled();
      const file = page.waitForEvent('download');
      await make(page, tools);
      const download = await file;
      assert.match(download.suggestedFilename(), /^[a-z0-9.-]+\.zip$/);
      execFileSync('python3', ['-m', 'zipfile', '-e', await download.path(), folder]);  // checks every sum
    });
    await body(folder);
  } finally {
    rmSync(folder, {recursive: true});
  }
}

/** What a course system does: reads the manifest, shows the page that it names in a frame, and writes down what arrives. */
async function launch({kept, masteryScore}) {
  const manifest = new DOMParser().parseFromString(await (await fetch('package/imsmanifest.xml')).text(), 'application/xml');
  const item = manifest.querySelector('organizations > organization > item');
  const resource = manifest.querySelector(`resource[identifier="${item.getAttribute('identifierref')}"]`);
  const api = new window.Scorm12API({autocommit: false, logLevel: 5});
  if (kept) api.loadFromJSON(kept);
  api.cmi.student_data.mastery_score = masteryScore ?? item.getElementsByTagName('adlcp:masteryscore')[0]?.textContent ?? '';
  for (const call of ['LMSCommit', 'LMSFinish']) api.on(call, () => { window.arrived = {...api.renderCommitCMI(true).cmi, call}; });
  api.on('LMSSetValue.cmi.core.lesson_status', (_, status) => { window.reportedStatus = status; });
  window.API = api;
  const frame = document.createElement('iframe');
  frame.src = `package/${resource.getAttribute('href')}`;
  frame.style.cssText = 'position: fixed; inset: 0; width: 100%; height: 100%; border: 0';
  document.body.append(frame);
}

/** A school with this package. `body` gets what opens it, for somebody new or with what was kept, and what denies the History API from then on. */
async function withCourseSystem(folder, body) {
  const school = createServer((request, response) => {
    const name = request.url.slice(1);
    if (name === '') return void response.writeHead(200, {'content-type': 'text/html'}).end('<!doctype html><script src="scorm-again.js"></script>');
    const file = name === 'scorm-again.js' ? kScormAgain : path.join(folder, name.replace('package/', ''));
    if (!existsSync(file)) return void response.writeHead(404).end();
    response.writeHead(200, {'content-type': kTypes[path.extname(file)] ?? kUnknown, 'x-content-type-options': 'nosniff'}).end(readFileSync(file));
  });
  await new Promise((resolve) => school.listen(0, '127.0.0.1', resolve));
  const address = `http://127.0.0.1:${school.address().port}/`;
  try {
    await withHostPage(address, [1280, 800], (page) => body(async (kept, masteryScore) => {
      await page.goto(address);
      await page.evaluate(launch, {kept, masteryScore});
      const frame = await (await page.waitForSelector('iframe')).contentFrame();
      const rest = () => until(() => frame.evaluate(() => Boolean(window.paxoscope?.idle())).catch(() => false), 'the page rests');
      await rest();
      const arrived = () => page.evaluate(() => window.arrived);
      return {
        words: () => frame.locator('#mirror').textContent(),
        has: async (name) => await frame.getByRole('button', {name, exact: true}).count() > 0,
        press: async (name) => {
          await clickButton(frame, name);  // The iframe fills the window, so their coordinates are the same.
          await rest();
        },
        note: () => frame.locator('#note').textContent(),
        /** Makes the LMS append to cmi.comments, and silently cut off what exceeds the limit. */
        appendComments: () => page.evaluate(() => {
          const set = window.API.LMSSetValue.bind(window.API);
          window.API.LMSSetValue = (name, value) =>
            set(name, name === 'cmi.comments' ? (window.API.cmi.comments + value).slice(0, 4096) : value);
        }),
        status: () => page.evaluate(() => window.reportedStatus),
        /** Resolves to what the course system has once this holds. */
        told: (holds) => until(async () => { const all = await arrived(); return all && holds(all) && all; }, 'it is reported'),
        leave: async () => {
          await page.evaluate(() => document.querySelector('iframe').remove());
          return until(async () => { const all = await arrived(); return all?.call === 'LMSFinish' && all; }, 'it is over');
        },
      };
    }, () => page.context().addInitScript(() => {
      History.prototype.replaceState = () => { throw new DOMException('denied', 'SecurityError'); };
    })));
  } finally {
    school.close();
  }
}

test('an exam in a course system goes on after a break, and its score arrives', async () => {
  const make = async (page, {press}) => {
    await press('Share');
    await press('Export an LMS package');
  };
  await withScormFile('#v1/exam-9-1-2', make, (folder) => withCourseSystem(folder, async (open, denyHistory) => {
    const first = await open();
    assert.match(await first.words(), /Question 1 of 2/);
    assert.ok(!await first.has('Share'));
    await first.press('Answer: These quorums are unsafe');
    await first.press('Submit');
    const left = await first.leave();
    assert.deepEqual([left.core.lesson_status, left.core.exit, left.core.score.raw], ['incomplete', 'suspend', '']);

    const second = await open(left);
    assert.match(await second.words(), /Question 2 of 2/);
    await second.press('Answer: These quorums are unsafe');
    await second.press('Finish');
    const {core} = await second.told((all) => all.core.lesson_status !== 'incomplete');
    assert.deepEqual([core.lesson_status, core.score.raw, core.score.min, core.score.max], ['passed', '50', '0', '100']);
    // A retake has the same questions, so the result lists neither them nor their answers.
    assert.doesNotMatch(await second.words(), /1: A quorum register/);
    assert.ok(!await second.has('Share'));
    // What is done afterwards is not the exam.
    await second.press('2 more');
    assert.equal((await second.leave()).core.score.raw, '50');

    await denyHistory();
    assert.match(await (await open(left)).words(), /Question 2 of 2/);
  }));
});

test('an exam is marked by the package\'s pass mark unless the LMS has a mastery score', async () => {
  const make = async (page) => page.evaluate(async () => {
    const {makeScormFile} = await import('./scorm-file.js');
    const opens = location.hash;
    const link = Object.assign(document.createElement('a'), {download: 'exam.zip'});
    link.href = URL.createObjectURL(await makeScormFile({title: 'Exam', opens, exam: true}));
    link.click();
  });
  // The answers below score 50%. An LMS that lacks the element returns an empty string.
  const cases = {
    '#v1/exam-9-1-2-pass60': [['', 'failed'], ['40', 'passed']],
    '#v1/exam-9-1-2': [['', 'passed']],
  };
  for (const [hash, attempts] of Object.entries(cases)) {
    await withScormFile(hash, make, (folder) => withCourseSystem(folder, async (open) => {
      for (const [masteryScore, status] of attempts) {
        const exam = await open(undefined, masteryScore);
        for (const next of ['Submit', 'Finish']) {
          await exam.press('Answer: These quorums are unsafe');
          await exam.press(next);
        }
        // This is the status that the page set. The stored one could have been corrected by the LMS.
        await exam.told((all) => all.core.score.raw === '50');
        assert.equal(await exam.status(), status, `${hash} with the mastery score "${masteryScore}"`);
      }
    }));
  }
});

test('an individual exam in an LMS gives each student their own questions, and resumes them', async () => {
  const make = async (page) => page.evaluate(async () => {
    const {makeScormFile} = await import('./scorm-file.js');
    const link = Object.assign(document.createElement('a'), {download: 'exam.zip'});
    link.href = URL.createObjectURL(await makeScormFile({title: 'Exam', opens: location.hash, exam: true}));
    link.click();
  });
  await withScormFile('#v1/exam-20-1-2-individual-pass60', make, (folder) => withCourseSystem(folder, async (open) => {
    const operations = async (exam) => (await exam.words()).match(/[A-C] (read|write) [xy]=(\d|nil)/g);
    const other = await operations(await open({core: {student_id: 'u7'}}));
    const exam = await open({core: {student_id: 'u42'}});
    assert.notDeepEqual(await operations(exam), other);
    await exam.press('Answer: Only linearizable');
    await exam.press('Submit');
    const second = await operations(exam);
    const left = await exam.leave();
    assert.match(left.suspend_data, /PX3~.*~u42~04-/);
    const resumed = await open({suspend_data: left.suspend_data});
    assert.deepEqual(await operations(resumed), second);
    await resumed.press('Answer: Only linearizable');
    await resumed.press('Finish');
    await resumed.told((all) => all.core.score.raw === '0');
    assert.equal(await resumed.status(), 'failed');
    assert.match(await resumed.words(), /Lessons to review.*Sequential consistency/s);
  }));
});

test('a lesson in a course system is completed at its end, with the share of right answers', async () => {
  const make = async (page, {press, button}) => {
    await press('Open the lab');
    await press('Share');
    await press('Give this lesson to a class…');
    await press('Export an LMS package');
    assert.equal(await button('Play').count(), 1);
  };
  await withScormFile('#v1/raft-one-entry/raft', make, (folder) => withCourseSystem(folder, async (open) => {
    const lesson = await open();
    // One of three questions is answered.
    const buttons = ['Answer: Only B\'s', 'Rewind and do it right', 'Next', 'Show what happens', 'Show the answer'];
    for (let i = 0; i < 20 && !await lesson.has('Next lesson'); ++i) {
      assert.equal((await lesson.told(() => true)).core.lesson_status, 'incomplete');
      for (const name of buttons) if (await lesson.has(name)) { await lesson.press(name); break; }
    }
    const {core} = await lesson.told((all) => all.core.lesson_status !== 'incomplete');
    assert.deepEqual([core.lesson_status, core.score.raw], ['completed', '33']);
  }));
});

test('the manifest is well-formed whatever the title holds', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'paxoscope-scorm-'));
  try {
    await withPage({}, async (page) => {
      const base64 = await page.evaluate(async () => {
        const {makeScormFile} = await import('./scorm-file.js');
        const blob = await makeScormFile({title: 'a\uFFFF\u0001\uD800 <&> \u{1F600}', opens: '#v1/chained/omnipaxos', exam: false});
        return btoa(Array.from(new Uint8Array(await blob.arrayBuffer()), (byte) => String.fromCharCode(byte)).join(''));
      });
      writeFileSync(path.join(folder, 'package.zip'), base64, 'base64');
    });
    const read = 'import sys, zipfile, xml.etree.ElementTree as xml; ' +
      'print(ascii(xml.parse(zipfile.ZipFile(sys.argv[1]).open("imsmanifest.xml")).find(".//{*}title").text))';
    const title = execFileSync('python3', ['-c', read, path.join(folder, 'package.zip')], {encoding: 'utf8'});
    assert.equal(title.trim(), String.raw`'a\ufffd\ufffd\ufffd <&> \U0001f600'`);
  } finally {
    rmSync(folder, {recursive: true});
  }
});

test('an assignment in an LMS knows the student, resumes, and reports its result and code', async () => {
  const make = (page, tools) => activate(page, tools, 'Open: For teachers', 'Set an assignment', kElectionTask, 'Export an LMS package');
  await withScormFile('', make, (folder) => withCourseSystem(folder, async (open) => {
    const student = {student_name: 'Student, Test', student_id: 's1001'};
    const first = await open({core: student});
    await first.press('Time out: A\'s election timer');
    assert.equal(await first.status(), 'incomplete');
    await first.press('Hand in');
    assert.match(await first.words(), /Student, Test \(student number s1001\)/);
    assert.equal(await first.status(), 'failed');
    const kept = await first.leave();
    assert.deepEqual([kept.core.score.raw, kept.core.exit], ['0', 'suspend']);

    const second = await open({core: student, suspend_data: kept.suspend_data});
    assert.match(await second.words(), /Not reached yet, 1 of/);
    await second.press('Undo the last action');
    await electLaggingServer(second);
    await second.press('Hand in');
    const {comments} = await second.told(({core}) => core.score.raw === '100');
    assert.equal(comments.trim(), /PXA1\.[\w-]+\.\w{8}/.exec(await second.words())?.[0]);
    for (const name of ['Keep working', 'Undo the last action', 'Hand in']) await second.press(name);
    const {core} = await second.leave();
    assert.deepEqual([core.lesson_status, core.score.raw], ['passed', '100']);

    for (const appends of [false, true]) {
      const full = await open({core: student, comments: 'x'.repeat(4090)});
      if (appends) await full.appendComments();
      await full.press('Time out: A\'s election timer');
      await full.press('Hand in');
      const isWarned = (await full.note()).includes('could not store your hand-in code');
      const isStored = /PXA1\.[\w-]+\.\w{8}/.test((await full.leave()).comments);
      assert.deepEqual({isWarned, isStored}, {isWarned: appends, isStored: !appends});
    }

    const handIn = async (earlier) => {
      const attempt = await open({core: student, comments: earlier});
      await attempt.appendComments();
      await attempt.press('Time out: A\'s election timer');
      await attempt.press('Hand in');
      return (await attempt.leave()).comments;
    };
    const once = await handIn('');
    assert.equal(await handIn(once + comments), once + comments + once, 'a code that is handed in again comes last');
  }));
});

test('a lesson\'s package opens the lesson, even if the lab ran it with another protocol', async () => {
  const make = (_, {pressAll}) => pressAll('Share', 'Give this lesson to a class…', 'Export an LMS package');
  await withScormFile('#v1/raft-one-entry/omnipaxos', make, (folder) => withCourseSystem(folder, async (open) => {
    assert.match(await (await open()).words(), /Opening example, then \d+ steps/);
  }));
});
