/**
 * The form in which the reader configures and builds a page's simulated cluster (its scene). Lessons use it as
 * `<Begin>`.
 */
import { useEffect, useId, useState } from 'preact/hooks';
import { canHaveCeph, NODES_MAX, topologiesOf } from '#simulator/scenarios/custom-cluster-name.ts';
import { DEFAULT_RELEASE } from '#simulator/scenarios/release-name.ts';
import { RELEASES } from '#simulator/scenarios/releases.ts';
import { useLang } from '../../ui/frame/lang.ts';
import '../../ui/controls/fields.css';
import { Select } from '../../ui/controls/Select.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import '../../ui/frame/frame.css';
import de from '#content/i18n/cluster-form.de.json' with { type: 'json' };
import en from '#content/i18n/cluster-form.en.json' with { type: 'json' };
import type { Start } from '#course/start/start.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';
import { initialPart } from '../../ui/frame/saved-part.ts';
import { loadSceneFromLink } from '../scene/linked-run.ts';
import { openScene } from '../scene/page-scenes.ts';
import { applyChosenRelease } from '../scene/release.ts';
import './begin.css';
import { type Choices, canHaveGuests, choicesOf, normaliseChoices, startOf } from './start.ts';

interface BeginProps {
  /** The name of the scene to rebuild, which the form shares with a terminal on the page. */
  readonly scene: string;
  readonly scenario: string;
}

interface FieldProps {
  readonly text: Texts<keyof typeof de>;
  readonly start: Choices;
  readonly change: (part: Partial<Choices>) => void;
}

const NODE_COUNTS = Array.from({ length: NODES_MAX }, (_, at) => String(at + 1));

function ClusterFields({ text, start, change }: FieldProps) {
  const id = useId();
  const { nodes, topology, release, ceph } = start;
  const topologies = topologiesOf(nodes);
  const releases = ceph === 'none' ? RELEASES : RELEASES.filter((release) => release === DEFAULT_RELEASE);
  return (
    <>
      <Select
        id={`${id}-nodes`}
        label={text('nodes')}
        options={NODE_COUNTS.map((value) => ({ value, label: value }))}
        value={String(nodes)}
        onChange={(value) => change({ nodes: Number(value) })}
      />
      <Select
        id={`${id}-bond`}
        label={text('bond')}
        options={topologies.map((value) => ({ value, label: text(`bond.${value}`) }))}
        value={topology}
        onChange={(value) => change({ topology: value })}
        hint={topologies.includes('qdevice') ? undefined : text('bondHint')}
      />
      <Select
        id={`${id}-release`}
        label={text('release')}
        options={releases.map((value) => ({ value, label: value }))}
        value={release}
        onChange={(value) => change({ release: value })}
      />
    </>
  );
}

const POOLS = ['none', 'mirror', 'mirrors', 'raidz1', 'raidz2'] as const;

function StorageFields({ text, start, change }: FieldProps) {
  const id = useId();
  const { pool, ceph, hasGuests, topology, nodes } = start;
  const cephOptions = canHaveCeph(start) ? (['none', 'installed', 'running'] as const) : (['none'] as const);
  const guests = canHaveGuests(start, pool) ? (['none', 'some'] as const) : (['none'] as const);
  const someGuestsLabel = text(topology === 'apart' || nodes === 1 ? 'guests.apart' : 'guests.some');
  return (
    <>
      <Select
        id={`${id}-pool`}
        label={text('pool')}
        options={POOLS.map((value) => ({ value, label: text(`pool.${value}`) }))}
        value={pool}
        onChange={(value) => change({ pool: value })}
      />
      <Select
        id={`${id}-ceph`}
        label={text('ceph')}
        options={cephOptions.map((value) => ({ value, label: text(`ceph.${value}`) }))}
        value={ceph}
        onChange={(value) => change({ ceph: value })}
        hint={cephOptions.length > 1 ? undefined : text('cephHint')}
      />
      <Select
        id={`${id}-guests`}
        label={text('guests')}
        options={guests.map((value) => ({
          value,
          label: value === 'none' ? text('guests.none') : someGuestsLabel,
        }))}
        value={hasGuests ? 'some' : 'none'}
        onChange={(value) => change({ hasGuests: value === 'some' })}
        hint={guests.length > 1 ? undefined : text('guestsHint')}
      />
    </>
  );
}

function Begin({ scene: name, scenario }: BeginProps) {
  const lang = useLang();
  const text = textsFor(lang, { de, en });
  const scene = openScene(name, { scenario, lang, programs: 'on-demand' });
  /** Choices that the reader has made but not submitted yet. They are kept when another run begins. */
  const [draft, setDraft] = useState<Choices | undefined>();
  /** The fields are disabled until hydration, because earlier choices would be lost. */
  const [isHydrated, setIsHydrated] = useState(false);
  const [buildStatus, setBuildStatus] = useState<'building' | 'built' | undefined>();
  const runCount = scene.runs.value;
  const start = draft ?? choicesOf(isHydrated ? scene.start : scene.pageStart);
  useEffect(() => {
    // Apply the Proxmox VE release chosen for the whole course to the first run only. A cluster built later keeps the
    // release selected in this form.
    if (scene.runs.peek() === 1 && initialPart(name).kind === 'absent') void applyChosenRelease(scene);
  }, [runCount]);
  useEffect(() => setIsHydrated(true), []);

  const begin = (origin: Start) => {
    setBuildStatus('building');
    // Building takes a moment, so let the status message render first.
    setTimeout(async () => {
      await scene.begin(origin);
      setDraft((now) => (now === draft ? undefined : now));
      setBuildStatus('built');
    });
  };
  const build = async (origin: Start) => {
    // Whether there is work to lose is known only once the saved run has opened.
    if (scene.status.peek() !== 'ready') setBuildStatus('building');
    await loadSceneFromLink({ scene, name, isFree: true });
    setBuildStatus(undefined);
    await scene.guard.afterConsent({ topic: 'reset' }, () => begin(origin));
  };
  const change = (part: Partial<Choices>) => setDraft(normaliseChoices({ ...start, ...part }));
  const fields = { text, start, change };
  return (
    <details class="widget begin not-content" data-pagefind-ignore>
      <summary>
        <span class="widget-title">{text('title')}</span>
      </summary>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void build(startOf(start));
        }}
      >
        <fieldset class="begin-fields" disabled={!isHydrated}>
          <ClusterFields {...fields} />
          <StorageFields {...fields} />
        </fieldset>
        <div class="button-row">
          <button type="submit" class="button">
            {text('begin')}
          </button>
          <button type="button" class="button" onClick={() => build({ cluster: 'talk-screenshot' })}>
            {text('talk')}
          </button>
          <button type="button" class="button" onClick={() => build({ cluster: 'pair-zfs-root' })}>
            {text('zfsRoot')}
          </button>
        </div>
        <p class="field-hint">
          {text('note')} <span role="status">{buildStatus ? text(buildStatus) : null}</span>
        </p>
      </form>
    </details>
  );
}

export default withErrorBoundary(Begin);
