import { userEvent } from '@testing-library/user-event';
import { expect, it, onTestFinished, vi } from 'vitest';
import { onCommandKey } from '#presenter/talk/keys.ts';

function openTalk(html: string, isTakenOver = false) {
  document.body.innerHTML = html;
  const [commands, clicks] = [[], vi.fn()];
  const listening = new AbortController();
  onTestFinished(() => listening.abort());
  onCommandKey(
    (command) => commands.push(command),
    () => isTakenOver,
    listening.signal,
  );
  const control = document.body.firstElementChild;
  control.addEventListener('click', clicks);
  return { commands, clicks, control, user: userEvent.setup({ delay: null }) };
}

const CONTROLS = [
  '<button>Reset</button>',
  '<span role="button" tabindex="0">Plug</span>',
  '<input type="checkbox">',
  '<input type="radio">',
];

it.each([...CONTROLS, '<input type="range">', '<select></select>'])(
  'advances after a click on %s',
  async (html) => {
    const { commands, clicks, control, user } = openTalk(html);
    for (const key of [' ', '{Enter}', '{ArrowRight}', '{PageDown}']) {
      await user.click(control);
      await user.keyboard(key);
    }
    expect(commands).toEqual(Array(4).fill('next'));
    expect(clicks).toHaveBeenCalledTimes(4);
  },
);

it.each(CONTROLS.filter((html) => !html.includes('role')))(
  'activates %s after it was reached with Tab',
  async (html) => {
    const { commands, clicks, user } = openTalk(html);
    await user.click(document.body);
    await user.tab();
    await user.keyboard(' ');
    expect(commands).toEqual([]);
    expect(clicks).toHaveBeenCalledOnce();
  },
);

it('leaves typing to a text field that was clicked', async () => {
  const { commands, control, user } = openTalk('<input>');
  await user.type(control, '4 min{PageDown}');
  expect([control.value, commands]).toEqual(['4 min', ['next']]);
});

const DEMO = (terminal: string) =>
  `<div class="slide" data-place="current"><div class="slide-notes" tabindex="0"></div>${terminal}</div>`;

it('types into the terminal of a demo that was taken over, even from the notes', async () => {
  const { commands, user } = openTalk(DEMO('<div data-pane="terminal"><input></div>'), true);
  await user.click(document.querySelector('.slide-notes'));
  await user.keyboard('qm list{Enter}{PageDown}');
  expect([document.querySelector('input').value, commands]).toEqual(['qm list', ['next']]);
});

it('keeps typed keys from the talk while the web interface hides the terminal', async () => {
  const { commands, user } = openTalk(DEMO(''), true);
  await user.click(document.querySelector('.slide-notes'));
  await user.keyboard('qm list -r{Backspace}{ArrowUp}{Home}{Escape}{Enter}{F8}{ArrowRight}');
  expect(commands).toEqual(['panic', 'next']);
});
