/** The plain terminal in a whole workbench. */
import { fireEvent } from '@testing-library/preact/pure';
import { afterEach, expect, it } from 'vitest';
import {
  chooseInMenu,
  click,
  closePage,
  copyLink,
  enter,
  fieldOf,
  fill,
  find,
  openWorkbench,
  PROMPT,
  runIn,
  spoken,
  textsOf,
  until,
  untilText,
  waitAndPress,
} from '../page.tsx';

afterEach(closePage);

const LOG = '.term-log';
const USUAL_NAME = 'Command line on PMX1';

const openTerminal = (run = '') => openWorkbench({ isFree: false, run });
const untilFieldIsNamed = (name: string) => untilText('.term-prompt .sr-only', name);
const timesSpoken = (text: string) => spoken().filter((one) => one.includes(text)).length;

it('the status line has the exit code of a command that failed', async () => {
  await openTerminal();
  await enter('pvecm nonsense');
  await untilText('.term-status', 'exit code 255');
});

it('Undo takes a command back, and typing after a rewind continues from there', async () => {
  await openTerminal();
  await enter('echo first > note');
  await enter('cat note');
  await untilText(LOG, /cat note\s*first/);
  await waitAndPress('Undo');
  await waitAndPress('Undo');
  await enter('cat note');
  await untilText(LOG, 'No such file or directory');

  await fill('[type=range]', '0');
  await until(() => expect(find('.tl-present')).not.toBeNull());
  await enter('echo $((6 * 7))x');
  await untilText('.dialog[open]', 'Discard your later work?');
  await click('.dialog .button-row > :last-child');
  await untilText(LOG, 'No such file or directory');
  expect(find(PROMPT).value).toBe('echo $((6 * 7))x');

  await fill('[type=range]', '0');
  await enter('echo $((6 * 7))x');
  await untilText('.dialog[open]', 'Discard your later work?');
  await waitAndPress('Discard and continue here');
  await untilText(LOG, '42x');
  expect(textsOf(LOG).join()).not.toContain('No such file');
  expect(find('.tl-present')).toBeNull();
});

it('a paste of several lines runs line by line, and a link restores the run', async () => {
  await openTerminal();
  fireEvent.paste(find(PROMPT), { clipboardData: { getData: () => 'echo one\necho two\n' } });
  await untilText(LOG, /echo one\s*one.*echo two\s*two/);
  await openTerminal(runIn(await copyLink()));
  await untilText(LOG, /echo two\s*two/);
  expect(textsOf('.scene-notice')).toEqual(['']);
});

it('nano is a text field that asks before it closes', async () => {
  await openTerminal();
  await enter('nano note');
  const text = await until(() => fieldOf('Contents of note on PMX1'));
  await until(() => expect(document.activeElement).toBe(text));
  await fill(text, 'one\ntwo');
  await waitAndPress('Close');
  await untilText('.term-panel', 'Save modified buffer?');
  await waitAndPress('Yes');
  const name = await until(() => fieldOf(/File Name to Write:/));
  expect(name.value).toBe('note');
  fireEvent.submit(name.form);
  await enter('cat note');
  await untilText(LOG, /cat note\s*one\s*two/);
});

it('each question of a program is spoken once, and names the field', async () => {
  const [first, second] = ['a', 'b'].map((file) => `rm: remove regular empty file '${file}'?`);
  await openTerminal();
  expect(textsOf(`[id="${find(PROMPT).getAttribute('aria-describedby')}"]`).join()).toMatch(
    /Esc, then Tab.*Ctrl\+comma.*focus mode/,
  );
  await enter('touch a b; rm -i a a b');
  for (const [question, count] of [
    [first, 1],
    [first, 2],
    [second, 1],
  ] as const) {
    await until(() => expect(timesSpoken(question)).toBe(count));
    await untilFieldIsNamed(question);
    expect(textsOf(`${LOG} > *`).at(-1)).toBe(question);
    await enter('n');
  }
  await untilFieldIsNamed(USUAL_NAME);
  await untilText(LOG, `${second} n`);
  expect([first, second].map(timesSpoken)).toEqual([2, 1]);
});

it('a password is asked for again after a wrong one, and is never shown or spoken', async () => {
  const prompt = "root@192.0.2.20's password:";
  const untilAsked = async () => {
    await untilFieldIsNamed(prompt);
    await until(() => expect(document.activeElement.getAttribute('type')).toBe('password'));
  };
  await openTerminal();
  await enter('ssh -o StrictHostKeyChecking=no root@192.0.2.20');
  await untilAsked();
  await untilText(LOG, prompt);
  await fill(PROMPT, 'WRONG');
  expect(find('.term-panel').innerHTML).not.toContain('WRONG');
  await enter('WRONG');
  await until(() => expect(timesSpoken('Permission denied')).toBe(1));
  await untilAsked();
  await enter('proxmox');
  await untilFieldIsNamed(USUAL_NAME);
  expect(find(PROMPT).type).toBe('text');
  await enter('echo $((6 * 7))x');
  await until(() => expect(timesSpoken('42x')).toBe(1));
  expect([...spoken(), ...textsOf(LOG)].join()).not.toMatch(/WRONG|proxmox/);
});

it('a report of a difference goes to the clipboard, with a link to the run', async () => {
  await openTerminal();
  await chooseInMenu('Report a difference');
  await fill(fieldOf('What would the real command have shown?'), 'forty-two');
  await waitAndPress('Copy the report');
  await untilText('.term-report', 'Report copied.');
  const report = await navigator.clipboard.readText();
  expect(report).toContain('forty-two');
  expect(report).toContain('=run:');
});

it('the version chosen in one terminal applies on other pages', async () => {
  const RELEASE = '.scene-release select';
  await openTerminal();
  await click('.wb-menu > button');
  expect(find(RELEASE).value).toBe('9.2');
  await fill(RELEASE, '7.3');
  await openTerminal();
  await click('.wb-menu > button');
  await until(() => expect(find(RELEASE).value).toBe('7.3'));
  await enter('pveversion');
  await untilText(LOG, 'pve-manager/7.3');
});
