/** Drives WebKitGTK on a virtual display over WebDriver, because Playwright works only with its own patched WebKit. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { FONTS_ENV } from '#tools/browser/chromium.ts';
import { findWebKit } from '#tools/browser/programs.ts';
import { RETRY_AFTER_MS, WAIT_LIMIT_MS } from '#tools/browser/time-limits.ts';
import { test as base, waitForServer } from './servers.ts';

/** WebDriver's key code for Page Down. */
export const PAGE_DOWN = '\ue00f';

async function send(url: string, method: string, body?: object) {
  const response = await fetch(url, {
    method,
    body: body && JSON.stringify(body),
    signal: AbortSignal.timeout(WAIT_LIMIT_MS),
  });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`WebDriver: ${value.error}: ${value.message}`);
  return value;
}

export class WebKit {
  readonly #session: string;

  constructor(session: string) {
    this.#session = session;
  }

  #post(path: string, body: object = {}) {
    return send(this.#session + path, 'POST', body);
  }

  /** Opens a URL with a full page load, even if only the fragment differs. */
  async open(url: string): Promise<void> {
    await this.#post('/url', { url: 'about:blank' });
    await this.#post('/url', { url });
  }

  /** Calls a self-contained function in the page. */
  evaluate<Args extends unknown[], T>(script: (...args: Args) => T, ...args: Args): Promise<Awaited<T>> {
    return this.#post('/execute/sync', { script: `return (${script})(...arguments)`, args });
  }

  /** Returns a polling assertion on the joined text of all matching elements. */
  expectText(selector: string) {
    const read = (all: string) => [...document.querySelectorAll(all)].map((one) => one.textContent).join();
    return expect.poll(() => this.evaluate(read, selector), { message: selector });
  }

  async waitFor(selector: string): Promise<void> {
    const exists = () => this.evaluate((wanted) => document.querySelector(wanted) !== null, selector);
    await expect.poll(exists, { message: selector, intervals: [50] }).toBe(true);
  }

  async click(selector: string): Promise<void> {
    await this.waitFor(selector);
    const element = await this.#post('/element', { using: 'css selector', value: selector });
    await this.#post(`/element/${Object.values(element)[0]}/click`);
  }

  async type(text: string): Promise<void> {
    const actions = [...text].flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value })));
    await this.#post('/actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }

  /** Sets the size of the viewport, which is the window without its toolbar. */
  async resize(width: number, height: number): Promise<void> {
    const inner = () => this.evaluate(() => [innerWidth, innerHeight]);
    await expect(async () => {
      const toolbar = await this.evaluate(() => outerHeight - innerHeight);
      await this.#post('/window/rect', { width, height: height + toolbar });
      await expect.poll(inner, { intervals: [50], timeout: RETRY_AFTER_MS }).toEqual([width, height]);
    }).toPass();
  }

  async screenshot(): Promise<Buffer> {
    return Buffer.from(await send(`${this.#session}/screenshot`, 'GET'), 'base64');
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

/** Ends the process and those that it started. */
async function stop(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  process.kill(-child.pid);
  await once(child, 'exit');
}

type Cleanup = () => unknown;

export const test = base.extend<{ webkit: WebKit; defer: (cleanup: Cleanup) => void }>({
  /** Registers work for the end of the test. It runs in reverse order, even if WebKit has failed to start. */
  defer: async ({ browserName: _ }, use) => {
    const cleanups: Cleanup[] = [];
    await use((cleanup) => cleanups.unshift(cleanup));
    for (const cleanup of cleanups) await cleanup();
  },
  webkit: async ({ defer }, use, info) => {
    const programs = findWebKit();
    const home = mkdtempSync(join(tmpdir(), 'quorate-webkit-'));
    defer(() => rmSync(home, { recursive: true, force: true, maxRetries: 5 }));

    // Xvfb chooses a free display and prints its number.
    const screen = ['-displayfd', '1', '-screen', '0', '2000x1200x24', '-nolisten', 'tcp'];
    const xvfb = spawn(programs.xvfb, screen, { detached: true, stdio: ['ignore', 'pipe', 'ignore'] });
    defer(() => stop(xvfb));
    const [display] = await Promise.race([once(xvfb.stdout, 'data'), once(xvfb, 'exit')]);
    if (!Buffer.isBuffer(display)) throw new Error(`Xvfb ended with exit code ${display}.`);

    const port = await freePort();
    const env = {
      PATH: process.env.PATH,
      HOME: home,
      ...FONTS_ENV,
      // Without a GPU, WebKit would emulate one, which takes longer than drawing directly.
      WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1',
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      DISPLAY: `:${Number(display)}`,
    };
    const driver = spawn(programs.driver, ['--host=127.0.0.1', `--port=${port}`], {
      detached: true,
      stdio: 'ignore',
      env,
    });
    defer(() => stop(driver));
    const origin = `http://127.0.0.1:${port}`;
    await waitForServer(`${origin}/status`);
    const capabilities = { alwaysMatch: { timeouts: { script: WAIT_LIMIT_MS } } };
    const { sessionId } = await send(`${origin}/session`, 'POST', { capabilities });

    const webkit = new WebKit(`${origin}/session/${sessionId}`);
    await use(webkit);
    if (info.status !== info.expectedStatus)
      await info.attach('window', { body: await webkit.screenshot(), contentType: 'image/png' });
    await send(`${origin}/session/${sessionId}`, 'DELETE');
  },
});
