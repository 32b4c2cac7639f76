// A lesson made in the page, and its link opened on a phone.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, until, withPage} from './page.mjs';

after(stop);

const read = (page) => page.locator('#mirror').textContent();

/** Somebody who makes a lesson: by mouse and keyboard alone. */
function author(page, {press, settled}) {
  const write = async (place, words) => {
    await press(place);
    // A keystroke costs a frame, so only the first few are separate.
    await page.keyboard.type(words.slice(0, 3));
    await page.keyboard.insertText(words.slice(3));
    await settled();
  };
  const use = async (tool, on) => {
    await press(tool);
    await press(on);
  };
  const capture = async (number, title, sentence) => {
    await press('Add a step');
    await write(`Title of step ${number}`, title);
    await write(`Text of step ${number}`, sentence);
  };
  const answer = async (number, words, meaning) => {
    await write(`Answer ${number}`, words);
    await use(`Condition for answer ${number}`, meaning);
  };
  return {write, use, capture, answer};
}

test('a lesson of six steps with a question is made by hand, and its link is gone through on a phone', async () => {
  let link;
  await withPage({hash: '#v1/empty-lab/raft', permissions: ['clipboard-read', 'clipboard-write']}, async (page, tools) => {
    const {press} = tools;
    const {write, use, capture, answer} = author(page, tools);
    await press('Menu');
    await press('Create a lesson from this run');
    await write('Lesson title', 'The leader stops');
    await press('Run to the next committed entry');
    await capture(1, 'A leads', 'A leads term 1.');
    await use('Cut a link', 'Link A–C');
    await use('Propose', 'Server A');
    await capture(2, 'C is cut off', 'A client asks A for x=1, and C cannot be reached.');
    await press('Run to the next committed entry');
    await capture(3, 'Done', 'A and B have x=1.');
    await use('Crash', 'Server A');
    await capture(4, 'A stops', 'Nobody leads now.');
    await write('Question', 'Which servers can win the next Raft election?');
    await press('Let the run decide');
    await answer(1, 'Only B', 'only B can win an election');
    await answer(2, 'Only C', 'only C can win an election');
    await use('Time out', 'Server B');
    await capture(5, 'B asks', 'B asks C for its vote.');
    for (let i = 0; i < 3; ++i) await press('Step');
    await capture(6, 'B leads', 'B has x=1 and leads term 2.');
    await press('Share the lesson');
    await press('Copy a link for students');
    link = await until(() => page.evaluate(() => navigator.clipboard.readText()), 'the link is copied');
  });

  const phone = {size: [390, 844], ratio: 2, hasTouch: true, isMobile: true};
  await withPage({...phone, hash: new URL(link).hash}, async (page, tools) => {
    const tap = async (name) => {
      await tools.button(name).tap();
      await tools.settled();
    };
    for (const title of ['A leads', 'C is cut off', 'Done', 'A stops', 'B asks', 'B leads']) {
      assert.match(await read(page), new RegExp(title));
      if (title === 'A stops') {
        await tap('Answer: Only C');
        assert.match(await read(page), /You said: Only C: incorrect/);
      } else if (title !== 'B leads') {
        await tap('Next');
      }
    }
  });
});

test('Tab goes on to the next field of a step, and from the last one to the next control', async () => {
  await withPage({hash: '#v1/empty-lab/raft'}, async (page, {button, pressAll, settled}) => {
    await pressAll('Menu', 'Create a lesson from this run', 'Add a step');
    const fields = {'Title of step 1': 'A title', 'Text of step 1': 'Some text', 'Question': 'Why?', 'Answer 1': 'One', 'Answer 2': 'Two'};
    for (const words of Object.values(fields)) {
      await page.keyboard.insertText(words);
      await settled();
      await page.keyboard.press('Tab');
      await settled();
    }
    for (const [name, words] of Object.entries(fields)) assert.equal(await button(name).getAttribute('aria-description'), words);
    assert.ok(await page.evaluate(() => document.activeElement.matches('#mirror > button')));
  });
});

/**
 * Sends keys and pastes to whatever has the focus, as Windows and Linux do. They arrive within one task, so that no frame is drawn
 * in between, as on a busy machine. An input that starts with `+` is pasted, and `!` presses the element `start`.
 */
function inOneTask(start, inputs) {
  return start.evaluate((element, all) => {
    const send = (event) => document.activeElement.dispatchEvent(event);
    const key = (type, name, ctrlKey = false) => send(new KeyboardEvent(type, {key: name, ctrlKey, bubbles: true}));
    for (const input of all) {
      if (input === '!') {
        element.focus();
        element.click();
      } else if (input === 'canvas') {
        document.getElementById('stage').focus();
      } else if (input.startsWith('+')) {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', input.slice(1));
        key('keydown', 'v', true);
        send(new ClipboardEvent('paste', {clipboardData, bubbles: true}));
        key('keyup', 'v', true);
        key('keyup', 'Control');
      } else {
        key('keydown', input);
        key('keyup', input);
      }
    }
  }, inputs);
}

test('pastes and keys that arrive before a field has the focus reach it in order, and a paste is never a shortcut', async () => {
  await withPage({hash: '#v1/empty-lab/raft'}, async (page, {button, press, settled}) => {
    const value = (name) => button(name).getAttribute('aria-description');
    await press('Menu');
    await press('Create a lesson from this run');
    await inOneTask(button('Add a step'), ['!', '+A leads!', 'Backspace', 'Enter', '+It won.', 'Enter', '+/quorum']);
    await settled();
    assert.equal(await value('Title of step 1'), 'A leads');
    assert.equal(await value('Text of step 1'), 'It won.');
    // After a click with the mouse, the canvas has the focus until the field opens.
    await inOneTask(button('Question'), ['!', 'canvas', '+Who is next?']);
    await settled();
    assert.equal(await value('Question'), 'Who is next?');
  });
});

test('a story becomes a lesson with two remarks and a vote, and a new browser presents its link', async () => {
  let link;
  await withPage({hash: '#lab', permissions: ['clipboard-read', 'clipboard-write']}, async (page, tools) => {
    const {write} = author(page, tools);
    await tools.pressAll('Crash the leader', 'Make a lesson of this story', 'Step 2', 'Remove step 2', 'Step 1');
    await write('Text of step 1', ' Watch B. ');
    await tools.pressAll('Ask the class', 'Step 2');
    await write('Text of step 2', ' Nobody votes. ');
    await tools.pressAll('Share the lesson', 'Copy a link for students');
    link = await until(() => page.evaluate(() => navigator.clipboard.readText()), 'the link is copied');
  });

  await withPage({hash: new URL(link).hash}, async (page, {settled}) => {
    let shown = '';
    for (const key of ['q', ...Array(10).fill('PageDown')]) {
      await page.keyboard.press(key);
      await settled();
      shown += await read(page);
    }
    for (const words of ['Watch B.', 'Nobody votes.', 'Show of hands', 'How it ends']) assert.ok(shown.includes(words), words);
  });
});
