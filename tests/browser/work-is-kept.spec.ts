/**
 * Presses every control of a workbench in random order, with typed commands and reloads in between. A command may
 * leave the saved work only after a question, or as the one input that Undo takes back.
 */
import { expect, type Page } from '@playwright/test';
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { decodeRun } from '#course/run/saved-run.ts';
import { parseFragment, readPart } from '#widgets/ui/frame/fragment.ts';
import { testSeed } from '../seed.ts';
import { examBeforeBuild } from './support/exam.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';

/** The simulated web interface is left out: its controls only add inputs, as a typed command does. */
const CONTROLS = '[data-workbench] :is(button, select, summary, input[type="range"]):not(.pve *)';
const MENU = '[data-workbench] div > .button-quiet[aria-expanded]:first-child';
const QUESTION = 'dialog.dialog[open]';
/** These end the attempt, so they wait until all others have been pressed. */
const ENDINGS = /^(Submit|Give up|Close ticket)/;
const PRESSES_MAX = 250;

/** Every run in these stored values, which may be records, link fields or fragments. */
function runsIn(value: unknown): string[] {
  if (typeof value === 'object' && value)
    return Object.entries(value).flatMap(([key, inner]) => (key === 'run' ? [inner] : runsIn(inner)));
  if (typeof value !== 'string') return [];
  if (!value.includes('\n#')) return value.startsWith('{') ? runsIn(JSON.parse(value)) : [];
  const fragment = parseFragment(value.split('\n')[1]);
  return [...fragment.parts.keys()].flatMap((widget) => runsIn(readPart(fragment, widget)));
}

async function savedCommands(page: Page): Promise<string[]> {
  const stored = await page.evaluate(() => {
    // The page saves at once when it loses the focus.
    dispatchEvent(new Event('blur'));
    return [{ ...localStorage }, { ...sessionStorage }];
  });
  return runsIn(stored).flatMap((run) => decodeRun(run).run?.entries.map(({ input }) => input.text) ?? []);
}

/** Names the controls that can be pressed now. A name that begins with `menu` belongs to a menu's button. */
function nameControls(page: Page): Promise<string[]> {
  return page.locator(CONTROLS).evaluateAll(
    (controls, menu) =>
      controls.flatMap((control) => {
        const label = control.getAttribute('aria-label') ?? control.textContent ?? '';
        const isMenu = control.matches(menu);
        const name = isMenu
          ? `menu ${control.parentElement.className}`
          : label.replaceAll(/[\d:]+/g, '#').trim();
        const isUsable = control.checkVisibility() && !control.matches(':disabled, [inert] *');
        control.dataset.walk = isUsable ? name : '';
        return isUsable && name ? name : [];
      }),
    MENU,
  );
}

/** Presses the control, or sets it to this share of its range. Returns false if it has gone or is behind a dialog. */
function operateControl(page: Page, name: string, share: number): Promise<boolean> {
  return page.evaluate(
    ([name, share, question]) => {
      const control = document.querySelector(`[data-walk="${CSS.escape(name)}"]`);
      if (!control || document.querySelector(question)) return false;
      if (control.matches('select')) control.selectedIndex = Math.floor(share * control.length);
      else if (control.matches('input')) control.value = Math.floor(share * control.max);
      else control.click();
      if (control.matches('select, input'))
        for (const type of ['input', 'change']) control.dispatchEvent(new Event(type, { bubbles: true }));
      return true;
    },
    [name, share, QUESTION],
  );
}

async function whenIdle(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
  await expect(page.locator('[data-state="seeking"], [data-state="asleep"], .wb-view[inert]')).toHaveCount(0);
}

async function typeInTerminal(page: Page, line: string): Promise<void> {
  for (const control of ['.demo-take-over', '.wb-pane-tabs button:last-child']) {
    await page.evaluate(
      ([control, question]) => document.querySelector(question) ?? document.querySelector(control)?.click(),
      [control, QUESTION],
    );
    await whenIdle(page);
  }
  const hasFocus = await page.evaluate(() => {
    const input = document.querySelector('[data-workbench] :is(.term-entry input, .xterm-helper-textarea)');
    input?.focus();
    return input !== null && document.activeElement === input;
  });
  if (!hasFocus) return;
  await page.keyboard.insertText(line);
  await page.keyboard.press('Enter');
  await whenIdle(page);
}

async function walk(page: Page, seed: number) {
  const random = xoroshiro128plus(seed);
  const draw = (count: number): number => uniformInt(random, 0, count - 1);
  const pressed = new Set<string>();
  const log: string[] = [];
  const seen = { commands: 0, questions: 0, reloads: 0 };
  /** The typed commands that are saved and must stay. */
  let work: string[] = [];

  async function check(action: string): Promise<void> {
    log.push(action);
    await whenIdle(page);
    const saved = await savedCommands(page);
    expect(
      work.filter((line) => !saved.includes(line)),
      `lost after ${log.join(', ')}`,
    ).toEqual([]);
    expect(await page.getByText(/another tab/).count(), `another tab after ${log.join(', ')}`).toBe(0);
  }
  async function answer(): Promise<void> {
    const buttons = page.locator(`${QUESTION} .button-row button`);
    if (!(await page.locator(QUESTION).count())) return;
    const isAgreed = (await buttons.count()) > 0 && draw(3) === 0;
    if (isAgreed) work = [];
    await (isAgreed ? buttons.first() : page.locator(`${QUESTION} .dialog-close`))
      .first()
      .dispatchEvent('click');
    seen.questions++;
    await check(isAgreed ? 'agree' : 'cancel');
  }
  async function type(): Promise<void> {
    const line = `echo work-${log.length}`;
    await typeInTerminal(page, line);
    await answer();
    await check(line);
    // Nothing is typed on a host without power, for example.
    if (!(await savedCommands(page)).includes(line)) return;
    work.push(line);
    seen.commands++;
  }

  const exhaustedMenus = new Set<string>();
  let menu: string | undefined;
  let isLastLook = false;
  for (let count = 0; count < PRESSES_MAX; count++) {
    await answer();
    if (!menu)
      await page.locator(`${MENU}[aria-expanded="true"]`).evaluateAll((all) => all.map((one) => one.click()));
    if (!menu && (work.length < 2 || draw(4) === 0)) await type();
    const open = (await nameControls(page)).filter((name) => !pressed.has(name) && !exhaustedMenus.has(name));
    const inMenu =
      menu &&
      (await page
        .locator('.menu-items [data-walk]')
        .evaluateAll((all) => all.map((one) => one.dataset.walk)));
    const usual = open.filter((name) => (inMenu ? inMenu.includes(name) : !ENDINGS.test(name)));
    if (menu && usual.length === 0) {
      exhaustedMenus.add(menu);
      menu = undefined;
      continue;
    }
    // Typing brings back the terminal and the controls around it, which another view may have hidden.
    if (usual.length === 0 && !isLastLook) {
      isLastLook = true;
      await type();
      continue;
    }
    isLastLook = false;
    const choices = usual.length > 0 ? usual : open;
    if (choices.length === 0) return { ...seen, pressed };
    const name = choices[draw(choices.length)];
    menu = name.startsWith('menu ') ? name : undefined;
    // A rewind tests something only if it goes back to before a command.
    if (!(await operateControl(page, name, draw(name === 'Rewind' ? 20 : 100) / 100))) continue;
    if (!menu) pressed.add(name);
    if (name === 'Undo') work.pop();
    await check(name);
    await answer();
    // Acting is what makes a rewind final.
    if (name.startsWith('Rewind')) await type();
    if (menu || draw(10) > 0) continue;
    await page.reload();
    await expect(page.locator('[data-workbench] .wb-menu, .exam h2').first()).toBeVisible();
    // A rewind has a different effect at each point of the walk.
    if (seen.reloads++ < 3) pressed.delete('Rewind');
    await check('reload');
  }
  throw new Error(`Controls were left after ${log.join(', ')}`);
}

test.use({ viewport: { width: 1366, height: 768 }, sharesContext: false, permissions: ['clipboard-write'] });

const PAGES = [
  { name: 'the demo', path: '/en/demo/', controls: ['Keep my changes', 'Return to demo', 'Reset'] },
  { name: 'a lab', path: '/en/labs/lab-01/', controls: ['Rewind', 'Start over'] },
  {
    name: 'a drill',
    path: '/en/drills/ticket/#?drill=case:128708',
    controls: ['Rewind', 'Reset'],
  },
  {
    name: 'the exam',
    path: '/en/exam/final/',
    controls: ['Rewind', 'Undo', 'Reset'],
    record: examBeforeBuild,
  },
];

for (const [index, { name, path, controls, record }] of PAGES.entries())
  test(`no control of ${name} discards typed work without a question`, async ({ page }) => {
    const complaints = collectPageErrors(page);
    if (record) {
      await page.goto('/en/progress/');
      await page.evaluate((text) => localStorage.setItem('quorate.record /', text), record());
    }
    await page.goto(path);
    await expect(page.locator('[data-workbench] .wb-menu')).toBeVisible();
    const { pressed, ...counts } = await walk(page, testSeed(index));
    expect([...pressed]).toEqual(expect.arrayContaining(controls));
    expect(Math.min(...Object.values(counts)), JSON.stringify(counts)).toBeGreaterThan(0);
    expect(complaints).toEqual([]);
  });
