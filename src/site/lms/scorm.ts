/**
 * One session with the SCORM 1.2 run-time API.
 *
 * When its request fails or its page is hidden, Moodle queues a beacon and answers "true". A value therefore counts as
 * saved only if the API confirms the commit on a visible page and the server can be reached right afterwards. Until
 * then it is unconfirmed, and is sent again.
 */
import { isObject, parseJson } from '#course/base/json.ts';
import { EMPTY_PROGRESS, type SavedProgress } from '#course/progress/saved-progress.ts';
import { summarize } from '#course/progress/summary.ts';
import type { AttemptState } from './attempts.ts';
import { interimValue, respell } from './resend.ts';
import { type CmiValues, type Course, improvedResultValues } from './result.ts';
import type { ServerProbe, ServerState } from './server-probe.ts';

export interface ScormApi {
  LMSInitialize(empty: ''): string;
  LMSGetValue(element: string): string;
  LMSSetValue(element: string, value: string): string;
  LMSCommit(empty: ''): string;
  LMSFinish(empty: ''): string;
}

declare global {
  interface Window {
    API?: ScormApi;
    /** Whether Moodle saves by beacon. After a `beforeunload` event, it stays set even if the learner stays. */
    mod_scorm_useBeaconAPI?: boolean;
  }
}

/** Finds the window with the SCORM API, which the standard places in a parent frame or in the opener. */
export function findApiWindow(start: Window): Window | undefined {
  const windows = new Set([start]);
  for (const candidate of windows) {
    windows.add(candidate.parent ?? start).add(candidate.opener ?? start);
    try {
      if (candidate.API) return candidate;
    } catch {
      // This window belongs to another origin.
    }
  }
  return undefined;
}

function timespan(ms: number): string {
  const seconds = Math.round(ms / 1000);
  const parts = [Math.min(seconds / 3600, 9999), (seconds / 60) % 60, seconds % 60];
  return parts.map((part) => String(Math.floor(part)).padStart(2, '0')).join(':');
}

/**
 * Calls an API method and returns whether it succeeded. Some systems return booleans instead of strings, and some
 * throw when the network is down.
 */
function succeeds(call: () => string): boolean {
  try {
    return String(call()) === 'true';
  } catch {
    return false;
  }
}

/**
 * The property of the API object that stores the unconfirmed values. They are kept there because the API's own cache
 * also survives a reload of the launch page.
 */
const UNCONFIRMED = Symbol.for('quorate.unconfirmed');

/** The elements that we use and that an LMS need not support. Refusing them is not a failed save. */
const OPTIONAL: readonly string[] = ['cmi.core.score.min', 'cmi.core.score.max', 'cmi.core.lesson_mode'];

export interface SessionOptions {
  readonly course: Course;
  readonly now: () => number;
  readonly probeServer: ServerProbe;
  /** Whether the page is hidden or closing, so that the API cannot wait for the server's answer. */
  readonly mayUseBeacon: () => boolean;
}

export class ScormSession {
  /** The id of the attempt, which the LMS stores after the page. See `attempts.ts`. */
  readonly attemptId: number;
  readonly #api: ScormApi;
  readonly #options: SessionOptions;
  readonly #startedMs: number;
  /** Values that the API has accepted in this session, whether or not they reached the server. */
  readonly #accepted = new Map<string, string>();
  /** Values that were committed, but may not have reached the server. */
  readonly #unconfirmed = new Map<string, string>();
  #latest = { record: EMPTY_PROGRESS, page: '' };
  /** The result of the last report. The next one waits for it. */
  #lastReport = Promise.resolve(true);
  /** Whether the exit and session time were accepted. Their refusal must not hold back the result. */
  #isSessionAccepted = true;
  #isFinished = false;

  /** Returns undefined if the LMS refuses the session. */
  static start(api: ScormApi, options: SessionOptions): ScormSession | undefined {
    return succeeds(() => api.LMSInitialize('')) ? new ScormSession(api, options) : undefined;
  }

  private constructor(api: ScormApi, options: SessionOptions) {
    this.#api = api;
    this.#options = options;
    this.#startedMs = options.now();
    const id = /\?attempt=(\d+)$/.exec(this.get('cmi.core.lesson_location'))?.[1];
    this.attemptId = Number(id ?? (this.get('cmi.suspend_data') === '' ? this.#startedMs : 0));
    const stored = parseJson(String(Reflect.get(api, UNCONFIRMED)));
    // If the API has reverted to the server's value, it will send ours again without special handling.
    for (const [element, value] of Object.entries(isObject(stored) ? stored : {}))
      if (this.get(element) === value) this.#unconfirmed.set(element, value);
  }

  get(element: string): string {
    try {
      return this.#accepted.get(element) ?? String(this.#api.LMSGetValue(element) ?? '');
    } catch (error) {
      if (OPTIONAL.includes(element)) return '';
      throw error;
    }
  }

  get lastPage(): string {
    return this.get('cmi.core.lesson_location').replace(/^\.\/|\?attempt=\d+$/g, '');
  }

  get state(): AttemptState {
    try {
      const unconfirmed = this.#result()['cmi.core.lesson_status'];
      return {
        isUnconfirmed: (unconfirmed ?? 'failed') !== 'failed',
        isFailed: (unconfirmed ?? this.get('cmi.core.lesson_status')) === 'failed',
      };
    } catch {
      return { isUnconfirmed: true, isFailed: false };
    }
  }

  get hasCredit(): boolean {
    const mode = this.get('cmi.core.lesson_mode');
    return this.get('cmi.core.credit') !== 'no-credit' && mode !== 'review' && mode !== 'browse';
  }

  /** Sends progress and result to the LMS, and returns whether all of it is saved. */
  report(record: SavedProgress, page: string): Promise<boolean> {
    this.#latest = { record, page };
    this.#lastReport = this.#lastReport.then((wasSaved) => this.#save(wasSaved)).catch(() => false);
    return this.#lastReport;
  }

  /** Ends the session. A closing page cannot wait for a check, so this also sends what was held back. */
  finish(record: SavedProgress, page: string): void {
    if (this.#isFinished) return;
    this.#isFinished = true;
    this.#latest = { record, page };
    this.#set({ ...this.#respelled(this.#progress()), ...this.#result() });
    this.#flush('LMSFinish');
  }

  async #save(wasSaved: boolean): Promise<boolean> {
    const all = () => ({ ...this.#progress(), ...this.#result() });
    if (wasSaved && this.#unconfirmed.size === 0 && this.#changes(all()).length === 0) return true;
    // A commit blocks the page until its request fails, so do not repeat it during an outage.
    if (!wasSaved && (await this.#options.probeServer()) === 'unreachable') return false;
    // Commit the progress at once, because browsers block requests while a page closes. The result waits for its check.
    const server = await this.#commit(this.#respelled(this.#progress()));
    if (server === 'unreachable') return false;
    if (server === 'reachable' && !(await this.#commitInterimResult())) return false;
    if (this.#changes(all()).length > 0 && (await this.#commit(all())) === 'unreachable') return false;
    return this.#unconfirmed.size === 0 && this.#isSessionAccepted;
  }

  #progress(): CmiValues {
    const { record, page } = this.#latest;
    const place = this.attemptId === 0 ? page : `${page}?attempt=${this.attemptId}`;
    return { 'cmi.suspend_data': summarize(record), 'cmi.core.lesson_location': place };
  }

  /** The status and score that the server may lack. */
  #result(): CmiValues {
    const unconfirmed = [...this.#unconfirmed].filter((entry) => respell(...entry) === undefined);
    const read = (element: string) => this.#unconfirmed.get(element) ?? this.get(element);
    return {
      ...Object.fromEntries(unconfirmed),
      ...improvedResultValues(this.#latest.record, this.#options.course, read, this.attemptId),
    };
  }

  #respelled(values: CmiValues): CmiValues {
    const entries = Object.entries(values).map(([element, value]) => [
      element,
      this.#unconfirmed.get(element) === value ? (respell(element, value) ?? value) : value,
    ]);
    return Object.fromEntries(entries);
  }

  /** The mandatory elements whose values the API does not have yet. */
  #changes(values: CmiValues): [string, string][] {
    return Object.entries(values).filter(
      ([element, value]) => !OPTIONAL.includes(element) && this.get(element) !== value,
    );
  }

  /** Commits values and checks the server. If the LMS refuses any of them, the state is `unreachable`. */
  async #commit(values: CmiValues): Promise<ServerState> {
    if (this.#isFinished) return 'unreachable';
    const accepted = this.#set(values);
    const isUnanswered = this.#options.mayUseBeacon();
    if (!this.#flush('LMSCommit')) return 'unreachable';
    const checked = await this.#options.probeServer();
    // A server that can be reached may still have rejected the beacon, as Moodle does after a new login.
    const server = isUnanswered && checked === 'reachable' ? 'unknown' : checked;
    if (this.#isFinished) return 'unreachable';
    if (server === 'reachable') for (const element of accepted) this.#unconfirmed.delete(element);
    this.#storeUnconfirmed();
    return this.#changes(values).length === 0 ? server : 'unreachable';
  }

  /** Replaces an unconfirmed result in the API, so that the next commit sends it again. Returns whether to go on. */
  async #commitInterimResult(): Promise<boolean> {
    if (this.#isFinished) return false;
    const stuck = Object.entries(this.#result()).filter(
      ([element, value]) => this.#unconfirmed.has(element) && this.get(element) === value,
    );
    if (stuck.length === 0) return true;
    for (const [element, value] of stuck) {
      const interim = interimValue(element, value);
      // Moodle accepts it. If another LMS does not, setting the real value again is all that can be done.
      this.#setValue(element, interim);
      this.#accepted.set(element, interim);
    }
    // Moodle may send a commit as a beacon. The check also keeps the next one from overtaking it.
    return this.#flush('LMSCommit') && (await this.#options.probeServer()) === 'reachable';
  }

  /** Passes new values to the API, and returns the elements that it accepted. */
  #set(values: CmiValues): string[] {
    const optional = Object.entries(values).filter(([element]) => OPTIONAL.includes(element));
    const accepted = [...optional, ...this.#changes(values)].filter((entry) => this.#setValue(...entry));
    for (const entry of accepted) {
      this.#accepted.set(...entry);
      this.#unconfirmed.set(...entry);
    }
    this.#storeUnconfirmed();
    return accepted.map(([element]) => element);
  }

  #setValue(element: string, value: string): boolean {
    return succeeds(() => this.#api.LMSSetValue(element, value));
  }

  #flush(method: 'LMSCommit' | 'LMSFinish'): boolean {
    this.#isSessionAccepted = [
      this.#setValue('cmi.core.exit', 'suspend'),
      this.#setValue('cmi.core.session_time', timespan(Math.max(0, this.#options.now() - this.#startedMs))),
    ].every(Boolean);
    return succeeds(() => this.#api[method](''));
  }

  #storeUnconfirmed(): void {
    Reflect.set(this.#api, UNCONFIRMED, JSON.stringify(Object.fromEntries(this.#unconfirmed)));
  }
}
