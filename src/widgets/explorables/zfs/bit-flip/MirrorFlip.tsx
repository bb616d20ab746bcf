/**
 * A widget in which the reader flips a bit on a RAID-1 and on a ZFS mirror, then reads the block. The block holds an
 * account balance.
 */
import type { ComponentChildren } from 'preact';
import { Button, Status, useActionLog, useLang, withErrorBoundary } from '../../../authoring.ts';
import '../../../ui/drawings/disk.css';
import { shortChecksum } from '#course/models/storage/block-checksum.ts';
import {
  applyToMirrors,
  INTACT_MIRRORS,
  type MirrorAction,
  type Mirrors,
  WRITTEN,
} from '#course/models/storage/mirrors.ts';
import { BlockFrame, Lane, Moves, Result } from '../block-parts/parts.tsx';
import { BitGrid, printable } from './BitGrid.tsx';
import './mirror.css';
import { FLIP, MIRROR_PRESETS, mirrorCodec, mirrorOutcome } from './settings.ts';
import { type BitFlipTexts, bitFlipTexts, COPY_TONES } from './texts.ts';

interface View {
  readonly text: BitFlipTexts;
  readonly state: Mirrors;
  readonly run: (action: MirrorAction) => void;
}

const diskName = (disk: number) => (disk === 0 ? 'sda' : 'sdb');

function describe({ text, state: { result, raid, zfs, nextDisk } }: View): string {
  const isIntact = raid.every((copy) => copy === WRITTEN);
  if (!result) return text(isIntact ? 'say.intact' : 'say.flipped', { disk: diskName(nextDisk) });
  const isCorrect = result.raid === WRITTEN;
  const values = { disk: diskName(result.disk), value: printable(result.raid) };
  const raidKey = () => {
    if (result.kind === 'read') {
      if (!isCorrect) return 'wrong';
      return isIntact ? 'correct' : 'lucky';
    }
    if (!result.wasCopied) return 'equal';
    return isCorrect ? 'repairLucky' : 'repairWrong';
  };
  const zfsKey = () => {
    if (result.zfs === undefined) return 'eio';
    if (zfs.some(({ status }) => status === 'repaired')) return 'repaired';
    return zfs.every(({ content }) => content === WRITTEN) ? 'correct' : 'unread';
  };
  return `${text(`say.raid.${raidKey()}`, values)} ${text(`say.zfs.${zfsKey()}`, values)}`;
}

function Balance({ view: { text, state }, side }: { readonly view: View; readonly side: 'raid' | 'zfs' }) {
  const label = text('balance');
  if (!state.result) return <Result tone="unknown" label={label} value="?" verdict={text('copy.unread')} />;
  const content = state.result[side];
  if (content === undefined) return <Result tone="failed" label={label} value="EIO" verdict={text('eio')} />;
  const isCorrect = content === WRITTEN;
  return (
    <Result
      tone={isCorrect ? 'healthy' : 'failed'}
      label={label}
      value={text('euros', { value: printable(content) })}
      verdict={text(isCorrect ? 'correct' : 'wrong')}
    />
  );
}

interface DiskProps {
  readonly view: View;
  readonly disk: number;
  readonly content: string;
  readonly found: string;
  readonly isRead: boolean;
  readonly note: string;
  readonly children: ComponentChildren;
}

function Disk({ view: { text, run }, disk, content, found, isRead, note, children }: DiskProps) {
  return (
    <div class="draw-disk flip-disk" data-read={isRead}>
      <p>
        <b>{diskName(disk)}</b> <code>{note}</code>
      </p>
      <BitGrid
        text={text}
        label={text('bits', { disk: diskName(disk) })}
        content={content}
        found={found}
        onSet={(bit, value) => run(['set', disk, bit, value])}
      />
      <p>{children}</p>
    </div>
  );
}

function RaidLane({ view }: { readonly view: View }) {
  const { text, state } = view;
  const { result } = state;
  return (
    <Lane name="RAID-1">
      <Balance view={view} side="raid" />
      <p class="flip-layer">{text('noChecksum')}</p>
      <div class="flip-disks">
        {state.raid.map((content, disk) => {
          const isRead = result?.kind === 'scrub' || result?.disk === disk;
          const status = isRead ? 'readOk' : 'copy.unread';
          return (
            <Disk
              key={disk}
              view={view}
              disk={disk}
              content={content}
              isRead={isRead}
              found={content}
              note="online"
            >
              <Status tone={isRead ? 'healthy' : 'unknown'}>
                {text(result?.wasCopied && disk === 1 ? 'overwritten' : status)}
              </Status>
            </Disk>
          );
        })}
      </div>
    </Lane>
  );
}

function ZfsLane({ view }: { readonly view: View }) {
  const { text, state } = view;
  return (
    <Lane name={text('zfsMirror')}>
      <Balance view={view} side="zfs" />
      <p class="flip-layer">
        {text('expected')} <code>{shortChecksum(WRITTEN)}</code>
      </p>
      <div class="flip-disks">
        {state.zfs.map(({ content, found, status }, disk) => (
          <Disk
            key={disk}
            view={view}
            disk={disk}
            content={content}
            found={found}
            isRead={status !== 'unread'}
            note={text('mismatches', { count: state.cksum[disk] ?? 0 })}
          >
            <Status tone={COPY_TONES[status]}>{text(`copy.${status}`)}</Status>
            <code>{status === 'repaired' ? <s>{shortChecksum(found)}</s> : shortChecksum(found)}</code>
          </Disk>
        ))}
      </div>
    </Lane>
  );
}

function MirrorFlip() {
  const text = bitFlipTexts(useLang());
  const { linked, actions, run, isFull } = useActionLog(mirrorCodec);
  const view = { text, run, state: actions.reduce(applyToMirrors, INTACT_MIRRORS) };
  return (
    <BlockFrame
      linked={linked}
      isFull={isFull}
      title={text('mirror.title')}
      question={text('mirror.question')}
      presets={MIRROR_PRESETS}
      presetLabel={(name) => text(`preset.${name}`)}
      sentence={describe(view)}
      guess={{
        options: { correct: text('guess.correct'), error: text('guess.error'), wrong: text('guess.wrong') },
        outcome: mirrorOutcome(view.state),
      }}
      more={
        <div class="blk-controls blk-secondary">
          <Button onClick={() => run(['scrub'])}>{text('repairAndScrub')}</Button>
        </div>
      }
    >
      <Moves
        moves={[
          { label: text('flip'), run: () => run(FLIP) },
          { label: text('read'), run: () => run(['read']) },
        ]}
        next={view.state.raid.every((copy) => copy === WRITTEN) ? 0 : 1}
      >
        <span class="widget-note">{text('flipAny')}</span>
      </Moves>
      <div class="drawing blk-lanes flip">
        <RaidLane view={view} />
        <ZfsLane view={view} />
      </div>
    </BlockFrame>
  );
}

export default withErrorBoundary(MirrorFlip);
