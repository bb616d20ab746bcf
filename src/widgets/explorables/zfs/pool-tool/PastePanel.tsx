/** Takes the reader's `zpool status`, and asks for the disk sizes that it does not show. */
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import de from '#content/i18n/pool-paste.de.json' with { type: 'json' };
import en from '#content/i18n/pool-paste.en.json' with { type: 'json' };
import { COMMON_SIZES } from '#course/models/expansion/disk-sizes.ts';
import { MAX_DISKS } from '#course/models/expansion/own-pool.ts';
import { type Purpose, purposeOf, purposes } from '#course/models/pool-design/purpose.ts';
import { textsFor } from '#i18n/texts.ts';
import { type ReadPool, readPools } from '#my-cluster/pasted-pools.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import { Status } from '../../../ui/drawings/StatusIcon.tsx';
import { pagePath } from '../../../ui/frame/page-path.ts';
import { diskSizeText } from '../pool-drawing/texts.ts';
import { purposeName } from '../pool-setup/purpose-text.ts';
import { poolText } from './pool-text.ts';
import { toolTexts } from './texts.ts';
import type { Tool } from './tool.ts';

interface Props {
  readonly tool: Tool;
  readonly onClose: () => void;
}

/** For each disk whose size is unknown, the role of its vdev. */
const unknownSizes = ({ setup: { rack, vdevs } }: ReadPool): (Purpose | undefined)[] =>
  rack.map((bytes, slot) =>
    bytes > 0 ? undefined : purposeOf(vdevs.find(({ disks }) => disks.includes(slot)) ?? {}),
  );

export function PastePanel({ tool: { lang, linked }, onClose }: Props): JSX.Element {
  const text = textsFor(lang, { de, en });
  const id = `${linked.id}-paste`;
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => field.current?.focus(), []);
  const [pools, setPools] = useState<ReturnType<typeof readPools>>();
  const [chosen, setChosen] = useState<number>();
  const [sizes, setSizes] = useState<Partial<Record<Purpose, number>>>({});
  const [isSubmitted, setSubmitted] = useState(false);

  const found = typeof pools === 'object' ? pools : [];
  // Next to a boot pool, the reader most likely means the other one.
  const at =
    chosen ??
    Math.max(
      0,
      found.findIndex(({ label }) => !/^[rb]pool\b/.test(label)),
    );
  const reading = found[at];
  const pool = reading && 'setup' in reading ? reading : undefined;
  const unknown = pool ? unknownSizes(pool) : [];
  const asked = purposes.filter((purpose) => unknown.includes(purpose));
  const isComplete = asked.every((purpose) => sizes[purpose]);
  const submit = (): void => {
    setSubmitted(true);
    if (!pool || !isComplete) return;
    const rack = pool.setup.rack.map((bytes, slot) => bytes || (sizes[unknown[slot] ?? 'data'] ?? 0));
    const { version } = linked.settings;
    linked.change({ level: 'free', version, moves: [], setup: { ...pool.setup, rack }, names: pool.names });
    onClose();
  };
  const problem = (): string | false => {
    if (pool) return isSubmitted && !isComplete && text('chooseSize');
    if (reading && 'problem' in reading)
      return text(reading.problem, { name: reading.label, line: reading.line ?? 0, limit: MAX_DISKS });
    return pools ? text(pools === 'too-long' ? pools : 'none') : isSubmitted && text('empty');
  };
  const isUnhealthy = reading && 'problem' in reading && reading.problem === 'unhealthy';
  return (
    <div class="widget-stack pool-paste">
      <label class="field-label" for={id}>
        {text('label')}
      </label>
      <p class="widget-note" id={`${id}-hint`}>
        {text('hint')} <code>zpool status; zpool list -v</code>
      </p>
      <textarea
        ref={field}
        id={id}
        class="input"
        rows={8}
        wrap="off"
        spellcheck={false}
        aria-describedby={`${id}-hint`}
        onInput={({ currentTarget: { value } }) => {
          setPools(value.trim() ? readPools(value) : undefined);
          setChosen(undefined);
          setSubmitted(false);
        }}
      />
      {found.length > 1 && (
        <Select
          id={`${id}-pool`}
          label={text('which')}
          options={found.map(({ label }, value) => ({ value, label }))}
          value={at}
          onChange={setChosen}
        />
      )}
      <div role="status">
        {pool && (
          <p>
            {toolTexts(lang)('poolIs', { name: pool.names.pool })} <b>{poolText(lang, pool.setup)}</b>
          </p>
        )}
        {asked.length > 0 && <p>{text('noSizes')}</p>}
        {problem() && <Status tone="degraded">{problem()}</Status>}{' '}
        {isUnhealthy && <a href={pagePath(lang, 'how-to/replace-data-disk')}>{text('repair')}</a>}
      </div>
      <div class="setup-row">
        {asked.map((purpose) => (
          <Select
            key={purpose}
            id={`${id}-${purpose}`}
            label={text('size', { role: purposeName(lang, purpose) })}
            options={[0, ...COMMON_SIZES].map((value) => ({
              value,
              label: value ? diskSizeText(lang, value) : text('choose'),
            }))}
            value={sizes[purpose] ?? 0}
            onChange={(size) => setSizes({ ...sizes, [purpose]: size })}
          />
        ))}
      </div>
      <div class="button-row">
        {(pool || !pools) && (
          <Button isPrimary onClick={submit}>
            {text('use')}
          </Button>
        )}
        <Button onClick={onClose}>{toolTexts(lang)('cancel')}</Button>
      </div>
    </div>
  );
}
