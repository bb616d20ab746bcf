/** The choices of "Expand a ZFS pool": a card for each expansion option, and the buttons under "What about …". */
import type { JSX, TargetedMouseEvent } from 'preact';
import { gainOf } from '#course/models/expand-pool/change.ts';
import { sizesAround } from '#course/models/expand-pool/disk-sizes.ts';
import { withSetup } from '#course/models/expand-pool/game.ts';
import { type ExpansionOption, obstructionOf } from '#course/models/expand-pool/options.ts';
import { wayBack } from '#course/models/expand-pool/reversal.ts';
import { isData } from '#course/models/pool-setup/purpose.ts';
import { MAX_USED } from '#course/models/pool-setup/rows.ts';
import { isLarger } from '#simulator/zfs/planner/disk-choice.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { Button, decimalText, Select, Slider, Status } from '../../../authoring.ts';
import { PoolDrawing } from '../pool-drawing/PoolDrawing.tsx';
import { diskSizeText } from '../pool-drawing/texts.ts';
import { EMPTY_DRAFT } from './draft.ts';
import { gameViewOf } from './game-view.ts';
import { groupsOf } from './groups.ts';
import { buyText } from './pool-text.ts';
import type { Question } from './settings.ts';
import { toolTexts } from './texts.ts';
import type { Tool } from './tool.ts';

function titleOf({ lang, view }: Tool, { kind, vdev, incoming }: ExpansionOption): string {
  const text = toolTexts(lang);
  const hasSeveral = view.position.pool.vdevs.filter(isData).length > 1;
  const { layout } = vdev;
  const type = 'parity' in layout ? `${layout.type === 'raidz' ? 'RAIDZ' : 'dRAID'}${layout.parity}` : '';
  if (kind === 'protect') return text.plural('way.protect', incoming.length);
  if (kind === 'add')
    return text(`way.add.${type ? 'parity' : 'mirror'}${hasSeveral ? '.more' : ''}`, { type });
  if (kind === 'all-larger' || kind === 'claim') return text(`way.${kind}`);
  return text(hasSeveral ? `way.${kind}.in` : `way.${kind}`, { name: vdevName(vdev) });
}

/** On a phone, the pinned result can grow over the button or the removal's fields, which must then come out from under it. */
const toggle =
  (tool: Tool, kind: Question) =>
  ({ currentTarget }: TargetedMouseEvent<HTMLElement>): void => {
    tool.ask(tool.linked.settings.question === kind ? undefined : kind);
    const target =
      kind === 'remove' ? currentTarget.closest('.pool-choices')?.firstElementChild : currentTarget;
    requestAnimationFrame(() => target?.scrollIntoView({ block: 'nearest' }));
  };

/** Draws the pool after an expansion option, for printed slides, which cannot be stepped through to preview it. */
function PrintedExpansion({
  tool,
  option,
  label,
}: {
  tool: Tool;
  option: ExpansionOption;
  label: string;
}): JSX.Element {
  const view = gameViewOf(tool.view.position, { draft: EMPTY_DRAFT }, option);
  return <PoolDrawing label={label} groups={groupsOf(tool.lang, view)} scale={view.pool.scale} />;
}

function OptionCard({
  tool,
  option,
  isOnSlide,
}: {
  tool: Tool;
  option: ExpansionOption;
  isOnSlide: boolean;
}): JSX.Element {
  const { lang, linked } = tool;
  const {
    kind,
    bays,
    sizeFloor,
    incoming: [size = 0],
  } = option;
  const text = toolTexts(lang);
  const isChosen = option === tool.option;
  const traits = [
    ...(kind === 'claim'
      ? [text('costsNothing'), ...(tool.isBootPool ? [] : [text('claimCommand')])]
      : [buyText(lang, option.bought), bays > 0 ? text.plural('bays', bays) : text('noBay')]),
    text(
      wayBack(option.attempts, tool.view.position.conditions).ok
        ? kind === 'add'
          ? 'hasWayBack.space'
          : 'hasWayBack'
        : 'noWayBack',
    ),
  ];
  return (
    <li>
      <button type="button" class="pool-way" aria-pressed={isChosen} onClick={toggle(tool, kind)}>
        <b>{tool.named(titleOf(tool, option))}</b>{' '}
        <b>{kind === 'protect' ? text('safer') : `+${decimalText(gainOf(option.attempts), lang, 2)}`}</b>{' '}
        <small>{traits.map((trait, at) => [at > 0 && ' · ', <span key={trait}>{trait}</span>])}</small>
      </button>
      {isOnSlide && <PrintedExpansion tool={tool} option={option} label={titleOf(tool, option)} />}
      {isChosen && sizeFloor !== undefined && (
        <Select
          {...linked.field('size')}
          label={text('newSize')}
          options={sizesAround(size)
            .filter((value) => isLarger(value, sizeFloor))
            .map((value) => ({ value, label: diskSizeText(lang, value) }))}
          value={size}
        />
      )}
    </li>
  );
}

export const BackToOptions = ({ tool }: { readonly tool: Tool }): JSX.Element => (
  <button type="button" class="button-link" onClick={() => tool.ask()}>
    {toolTexts(tool.lang)('toWays')}
  </button>
);

/** Moving the slider makes the usage of a pasted pool a given value. */
export function UsageField({ tool: { lang, linked } }: { readonly tool: Tool }): JSX.Element {
  const { settings } = linked;
  const { setup } = settings;
  const text = toolTexts(lang);
  const source = setup.facts?.usage ?? 'given';
  return (
    <>
      <Slider
        label={text(settings.moves.length > 0 ? 'usage.before' : 'usage')}
        range={{ min: 0, max: MAX_USED }}
        value={setup.used}
        valueText={text(source === 'given' ? 'percent' : `percent.${source}`, { used: setup.used })}
        onChange={(used) => linked.change(withSetup(settings, { ...setup, used }))}
      />
      {source !== 'given' && <p class="widget-note">{text('usage.help')}</p>}
    </>
  );
}

/** The two things that decide a removal besides the layout: which vdev it is, and how full the pool is. */
function RemovalFields({ tool }: { readonly tool: Tool }): JSX.Element {
  const { lang, linked, view } = tool;
  const text = toolTexts(lang);
  const move = view.attempt?.move;
  const target = move && 'target' in move ? move.target : '';
  const names = new Set([...view.position.pool.vdevs.map(vdevName), target]);
  return (
    <div class="widget-stack">
      <Select
        {...linked.field('removed')}
        label={text('removed')}
        options={[...names].map((value) => ({ value, label: tool.named(value) }))}
        value={target}
      />
      <UsageField tool={tool} />
      <BackToOptions tool={tool} />
    </div>
  );
}

interface Props {
  readonly tool: Tool;
  /** Overrides the order of the expansion options. */
  readonly order: readonly (Question | undefined)[];
}

export function Choices({ tool, order }: Props): JSX.Element {
  const { lang, linked, otherChange } = tool;
  const text = toolTexts(lang);
  const obstruction = obstructionOf(linked.settings);
  const isRemoving = otherChange?.kind === 'remove';
  const options = tool.options.toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind));
  return (
    <>
      <fieldset class="choice">
        <legend class="field-label">{text(isRemoving ? 'removal' : 'ways')}</legend>
        {isRemoving && <RemovalFields tool={tool} />}
        {obstruction && (
          <Status tone="degraded">
            {text(`obstruction.${obstruction}`, { version: linked.settings.version })}
          </Status>
        )}
        {!isRemoving && !obstruction && (
          <ul class="plain-list widget-stack">
            {options.map((option) => (
              <OptionCard key={option.kind} tool={tool} option={option} isOnSlide={order.length > 0} />
            ))}
          </ul>
        )}
      </fieldset>
      <fieldset class="choice pool-wishes">
        <legend class="field-label">{text('wishes')}</legend>
        <div class="button-row">
          {tool.otherChanges.map(({ kind }) => (
            <Button key={kind} aria-pressed={kind === otherChange?.kind} onClick={toggle(tool, kind)}>
              {text(`wish.${kind}`)}
            </Button>
          ))}
        </div>
      </fieldset>
    </>
  );
}
