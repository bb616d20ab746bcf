/** Solves a lab in the browser with the keyboard alone, without clicks or programmatic focus. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { Exercise, Question, Step } from '#course/exercise/exercise.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { decodeRun, type SavedRun } from '#course/run/saved-run.ts';
import type { Command } from '#course/script/script.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import { toStart } from '#course/start/start.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { labSlug } from '#site/exercises/catalog.ts';
import { labName, loadSetup } from '#site/exercises/index.ts';
import { RETRY_AFTER_MS } from '#tools/browser/time-limits.ts';
import { parseFragment, readPart } from '#widgets/ui/frame/fragment.ts';
import { expectFewButtons } from './task-pane.ts';
import { probe, typeOver } from './widgets.ts';

const REPLAY_STEP_MS = 60_000;

function oneOf(texts: readonly string[]): RegExp {
  return new RegExp(texts.map((text) => text.replace(/[[\]]/g, '\\$&')).join('|'));
}

export class LabDriver {
  readonly #page: Page;
  readonly #lab: Exercise;
  readonly #frame: Locator;

  constructor(page: Page, lab: Exercise) {
    this.#page = page;
    this.#lab = lab;
    this.#frame = page.locator(`#${labName(lab.id)}`);
  }

  /** Opens the lab's page, with the plain terminal and a clock that runs fast. */
  async open(): Promise<void> {
    await this.#page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
    await this.#page.goto(`/${labSlug(this.#lab.id)}/`);
    await expect(this.#frame.locator('.guide-steps > button')).toBeVisible();
    await this.#reach(this.#frame.locator('.wb-time > button'));
    await this.#page.keyboard.press('Enter');
    await this.#reach(this.#frame.getByRole('combobox', { name: 'Geschwindigkeit' }));
    await this.#page.keyboard.press('ArrowDown');
    await this.#page.keyboard.press('Escape');
  }

  /** Plays the current step's solution and answers its questions. */
  async solve(step: Step): Promise<void> {
    if (step.prediction) await this.#predict();
    for (const line of step.solution) if (line.kind === 'fault') await this.#pressFault(step, line.fault);
    for (const line of step.solution) {
      if (line.kind === 'until') await this.#untilPaused();
      if (line.kind === 'command') await this.#type(line);
    }
    if (step.questions.length > 0) await this.#answer(step, step.questions);
    await expect(this.#frame.locator('.guide-result')).toBeInViewport();
    await this.#reach(this.#frame.locator('.lab-next'));
    await this.#page.keyboard.press('Enter');
    await expectFewButtons(this.#page);
    const next = this.#lab.steps.indexOf(step) + 2;
    const isDone =
      next > this.#lab.steps.length
        ? this.#frame.getByText('Übung abgeschlossen')
        : this.#frame.getByText(`Schritt ${next} von`);
    await expect(isDone).toBeVisible();
  }

  /** Moves the focus to an element with Tab or Shift+Tab, depending on its position in the document. */
  async #reach(element: Locator): Promise<void> {
    const findWay = await probe(element, (node) => {
      const here = document.activeElement;
      if (node.contains(here)) return 'there';
      const isBehind = ((here?.compareDocumentPosition(node) ?? 0) & Node.DOCUMENT_POSITION_FOLLOWING) > 0;
      return { isBehind, isTyping: here?.closest('.term-entry') !== null };
    });
    for (let presses = 0; presses < 60; presses++) {
      const way = await findWay();
      if (way === 'there') return;
      // In the terminal, Tab triggers completion unless Escape is pressed first.
      if (way.isBehind && way.isTyping) await this.#page.keyboard.press('Escape');
      await this.#page.keyboard.press(way.isBehind ? 'Tab' : 'Shift+Tab');
    }
    throw new Error(`The keyboard does not reach ${element}.`);
  }

  async #predict(): Promise<void> {
    await this.#reach(this.#frame.locator('.lab-predict fieldset'));
    await this.#page.keyboard.press('Space');
    await this.#page.keyboard.press('Enter');
  }

  async #pressFault(step: Step, fault: Fault): Promise<void> {
    const button = step.buttons.find((one) => JSON.stringify(one.fault) === JSON.stringify(fault));
    await this.#reachAndEnter(button?.label ?? 'no button');
  }

  async #reachAndEnter(name: string): Promise<void> {
    await this.#reach(this.#frame.getByRole('button', { name, exact: true }));
    await this.#page.keyboard.press('Enter');
  }

  async #untilPaused(): Promise<void> {
    await expect(this.#frame.locator('.wb-controls')).toHaveAttribute('data-paused', 'true');
  }

  async #type({ host: on, text: line, answers = [] }: Command): Promise<void> {
    await this.#chooseTab(on);
    await this.#reach(this.#frame.locator('.term-entry input'));
    await this.#logIn();
    await this.#enter(line);
    for (const left = new Set(answers); left.size > 0;) {
      await expect(this.#prompt).toHaveText(oneOf([...left].map(({ to }) => to)));
      const question = (await this.#prompt.textContent()) ?? '';
      for (const answer of left) {
        if (!question.includes(answer.to)) continue;
        left.delete(answer);
        await this.#enter(answer.line);
      }
    }
  }

  /** Waits for the prompt. If the host was powered off, presses Enter to log in again. */
  async #logIn(): Promise<void> {
    await expect(async () => {
      if (await this.#frame.getByText('melden Sie sich wieder an').isVisible())
        await this.#page.keyboard.press('Enter');
      await expect(this.#prompt).toHaveText(/# *$/, { timeout: RETRY_AFTER_MS });
    }).toPass();
  }

  async #enter(line: string): Promise<void> {
    await this.#page.keyboard.insertText(line);
    await this.#page.keyboard.press('Enter');
  }

  /** The terminal's shell prompt, or the question that a program is asking. */
  get #prompt(): Locator {
    return this.#frame.locator('.term-prompt [aria-hidden]');
  }

  async #chooseTab(host: string): Promise<void> {
    const chosen = this.#frame.getByRole('tab', { selected: true });
    await this.#reach(chosen);
    while ((await chosen.textContent()) !== host) await this.#page.keyboard.press('ArrowRight');
  }

  async #answer(step: Step, questions: readonly Question[]): Promise<void> {
    const form = this.#frame.locator('form.question');
    await expect(form).toBeVisible();
    await this.#untilPaused();
    const world = await this.#world();
    for (const asked of questions) {
      await expect(form.locator(`[id="${this.#lab.id}-${step.id}-${asked.id}-verdict"]`)).toBeAttached();
      await this.#fill(form, asked.ask(world));
    }
  }

  async #fill(form: Locator, question: LocalQuestion): Promise<void> {
    const answer = rightAnswer(question, 'de');
    await this.#reach(this.#frame.locator('.guide-help'));
    await this.#reach(form);
    if (answer.kind === 'number') await typeOver(this.#page, answer.typed);
    for (const at of answer.kind === 'choice' ? answer.chosen : []) {
      const option = form.locator(`input[value="${at}"]`);
      while (!(await option.isChecked())) await this.#page.keyboard.press('ArrowDown');
    }
    await this.#page.keyboard.press('Enter');
  }

  /** Copies and returns the link that restores the lab's current state. */
  async link(): Promise<string> {
    await this.#page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await this.#reachAndEnter('Weitere Aktionen');
    await this.#reachAndEnter('Link kopieren');
    await expect(this.#frame.getByText('Link kopiert')).toBeVisible();
    await this.#page.keyboard.press('Escape');
    return this.#page.evaluate(() => navigator.clipboard.readText());
  }

  /** Reconstructs the page's current World by replaying its link. */
  async #world(): Promise<Readonly<ShellWorld>> {
    const { hash } = new URL(await this.link());
    const part = readPart(parseFragment(hash), labName(this.#lab.id));
    const decoded = decodeRun(part.kind === 'fields' ? (part.fields.run ?? '') : '');
    if (!decoded.ok) throw new Error(`The link holds no run: ${decoded.problem}`);
    const simulation = await loadSimulation(toStart(decoded.run.scenario, decoded.run.seed), loadSetup);
    simulation.load(decoded.run as SavedRun);
    while (simulation.isInPast) simulation.replayStep(REPLAY_STEP_MS);
    return simulation.world;
  }
}
