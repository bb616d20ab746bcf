/** One attempt at a drill: its hints, its debrief, and its place in the learner record. */
import { signal } from '@preact/signals';
import type { DrillCase } from '../../../course/drill/case-number.ts';
import { type Debrief, debriefOf } from '../../../course/drill/debrief.ts';
import type { Incident } from '../../../course/drill/incident.ts';
import { decodeRun } from '../../../course/saved-run.ts';
import { isSameStart, toStart } from '../../../course/start/start.ts';
import type { RecordStore } from '../../ui/record/store.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { quickSave } from '../../workbench/scene/quick-save.ts';
import { attemptKey } from './cases.ts';

export const HINTS = 3;

/** A saved run carries the script that broke its cluster. One that cannot be read is left to the scene, which says so. */
function hasOtherSetup(saved: string, { start }: Incident): boolean {
  const read = decodeRun(saved);
  return read.ok && !isSameStart({ ...start, setup: toStart(read.run.scenario).setup }, start);
}

export class Attempt {
  readonly hints = signal(0);
  /** Set once the ticket is closed. What the learner tries afterwards is neither judged nor saved. */
  readonly debrief = signal<Debrief | undefined>(undefined);
  readonly isReady = signal(false);
  /** The saved attempt at this case met a fault that the drill no longer has, so a new attempt has begun. */
  readonly outdated = signal<'unfinished' | 'finished' | undefined>(undefined);

  readonly #case: DrillCase;
  readonly #incident: Incident;
  readonly #scene: ClusterScene;
  readonly #store: RecordStore;
  /** Opening a ticket just to read it leaves the record alone. */
  #isStored = false;

  constructor(drillCase: DrillCase, incident: Incident, scene: ClusterScene, store: RecordStore) {
    this.#case = drillCase;
    this.#incident = incident;
    this.#scene = scene;
    this.#store = store;
  }

  /** Continues the saved attempt at this case, or begins a new one. */
  async open(): Promise<void> {
    const saved = this.#store.get('runs', attemptKey(this.#case.drillId));
    const run = saved?.case === String(this.#case.number) ? saved.run : undefined;
    if (run !== undefined && hasOtherSetup(run, this.#incident)) {
      this.outdated.value = saved?.result === undefined ? 'unfinished' : 'finished';
    }
    if (saved && run !== undefined && !this.outdated.peek()) {
      this.#isStored = true;
      this.hints.value = Math.max(0, Math.min(HINTS, Math.floor(Number(saved.hints)) || 0));
      await this.#scene.open(run);
      if (saved.result !== undefined && !this.#scene.isIncomplete) this.#judge();
    } else await this.#scene.begin(this.#incident.start);
    this.isReady.value = true;
  }

  showHint(): void {
    this.hints.value = Math.min(HINTS, this.hints.peek() + 1);
    this.save();
  }

  /** Ends the attempt, solved or not. */
  close(): void {
    const debrief = this.#judge();
    if (!debrief) return;
    this.#write({ result: 'closed' });
    this.#store.set('drills', this.#case.drillId, {
      isSolved: debrief.isRestored,
      isHarmless: debrief.harms.length === 0,
      hints: this.hints.peek(),
    });
  }

  async restart(): Promise<void> {
    this.debrief.value = undefined;
    this.hints.value = 0;
    if (this.#isStored || this.outdated.peek())
      this.#store.set('runs', attemptKey(this.#case.drillId), undefined);
    this.#isStored = false;
    this.outdated.value = undefined;
    await this.#scene.begin(this.#incident.start);
  }

  save(): void {
    const scene = this.#scene;
    const isTouched = this.#isStored || scene.canUndo.peek() || this.hints.peek() > 0;
    // Saving a rewound or partly replayed run would drop its end.
    const isWhole = scene.status.peek() === 'ready' && !scene.isIncomplete && !scene.isInPast.peek();
    if (this.isReady.peek() && !this.debrief.peek() && isTouched && isWhole) this.#write({});
  }

  #judge(): Debrief | undefined {
    const { world, startMs } = this.#scene;
    this.#scene.setPace('paused');
    this.debrief.value = world && debriefOf(this.#incident, world, startMs.peek());
    return this.debrief.peek();
  }

  #write(more: Readonly<Record<string, string>>): void {
    const run = quickSave(this.#scene);
    if (run === undefined) return;
    this.#isStored = true;
    const fields = { case: String(this.#case.number), run, hints: String(this.hints.peek()), ...more };
    this.#store.set('runs', attemptKey(this.#case.drillId), fields);
  }
}
