/**
 * Measures whether the sandbox slows down with use: the CPU time of one command, including rendering and saving,
 * after 150 and after 1,500 earlier inputs.
 */
import type { Browser } from '@playwright/test';
import { formatRecord } from '../../src/course/record/format.ts';
import { EMPTY_RECORD, withEntry } from '../../src/course/record/record.ts';
import { encodeRun } from '../../src/course/run/saved-run.ts';
import { DUAL_NODE } from '../../src/course/start/presets.ts';
import type { Input } from '../../src/simulator/kernel/types.ts';
import { LAPTOP, withBrowser } from './browser.ts';
import { quantile } from './measure.ts';

const COMMANDS = ['pvecm status', 'zpool status', 'ha-manager status', 'qm list', 'pvesr status'];
/** The simulated time between inputs, which gives 150 per hour. */
const INPUT_EVERY_MS = 24_000;
const ROUNDS = 4;
/** The wait after each command. It exceeds the delays before the page draws and saves. */
const SETTLE_MS = 1500;
const RECORD_KEY = 'quorate.record /';

/** Returns the run's input at `index`: mostly status commands, with one power cut in every 50 inputs. */
function inputAt(index: number): Input {
  if (index === 0) return { kind: 'shell.open', session: 'PMX1', host: 'PMX1' };
  if (index % 50 === 10) return { kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } };
  if (index % 50 === 25) return { kind: 'hardware.fault', fault: { kind: 'power-on', host: 'PMX2' } };
  return { kind: 'shell.line', session: 'PMX1', text: COMMANDS[index % COMMANDS.length] ?? '' };
}

/** Builds a serialised learner record that contains a saved sandbox run with this number of inputs. */
function recordAfter(inputs: number): string {
  const entries = Array.from({ length: inputs }, (_, index) => ({
    atMs: index * INPUT_EVERY_MS,
    input: inputAt(index),
  }));
  const run = encodeRun({
    scenario: DUAL_NODE,
    seed: 1,
    startMs: 0,
    entries,
    endMs: inputs * INPUT_EVERY_MS,
  });
  return formatRecord(withEntry(EMPTY_RECORD, 'runs', 'page:sandbox sandbox', { run }, Date.now()));
}

async function measureAfter(browser: Browser, origin: string, inputs: number) {
  const page = await browser.newPage(LAPTOP);
  page.setDefaultTimeout(180_000);
  await page.addInitScript(
    (items) => {
      for (const [key, value] of Object.entries(items)) localStorage.setItem(key, value);
    },
    { [RECORD_KEY]: recordAfter(inputs), 'quorate-terminal': 'plain' },
  );
  await page.goto(`${origin}/en/sandbox/`);
  await page.locator('.term-log', { hasText: 'qm list' }).waitFor();
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' });
  const cpuMs = async () => {
    const { metrics } = await cdp.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN);
  };
  const stored = () => page.evaluate((key) => localStorage.getItem(key), RECORD_KEY);
  const medianCost = async () => {
    const costs: number[] = [];
    for (const line of Array.from({ length: ROUNDS }, () => COMMANDS).flat()) {
      await page.locator('.term-entry input').fill(line);
      const before = { text: await stored(), ms: await cpuMs() };
      await page.keyboard.press('Enter');
      await page.waitForTimeout(SETTLE_MS);
      costs.push((await cpuMs()) - before.ms);
      if ((await stored()) === before.text) throw new Error(`The run was not saved after '${line}'.`);
    }
    return quantile(costs, 0.5);
  };
  const runningMs = await medianCost();
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  const pausedMs = await medianCost();
  await page.close();
  return { runningMs, pausedMs };
}

export function measureLongRun(origin: string) {
  return withBrowser(async (browser) => {
    const after150 = await measureAfter(browser, origin, 150);
    const after1500 = await measureAfter(browser, origin, 1500);
    const factor = Math.max(after1500.runningMs / after150.runningMs, after1500.pausedMs / after150.pausedMs);
    return { after150, after1500, factor };
  });
}
