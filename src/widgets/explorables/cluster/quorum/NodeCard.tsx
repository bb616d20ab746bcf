/**
 * A node's card in the quorum explorer: its power button and quorum status. Depending on the explorer's topic, it
 * also shows a guest, a `pvecm expected 1` button or the node's copy of a file.
 */

import { Button, GuestMark, NodeBox, Status } from '../../../authoring.ts';
import { type NodeTone, nodeName, withIdToggled } from './model.ts';
import { PowerToggle, type View } from './parts.tsx';
import { TOPICS } from './settings.ts';

interface Props {
  readonly view: View;
  readonly id: number;
  readonly tone: NodeTone;
}

function Guest({ view: { text }, id, tone }: Props) {
  const guestTone = tone === 'blocked' ? 'healthy' : tone;
  return (
    <span class="qx-guest">
      <GuestMark isShop={id === 1} tone={guestTone === 'healthy' ? 'healthy' : 'unknown'} />
      <span>{text(`guest.${guestTone}`)}</span>
    </span>
  );
}

function Override({ view: { settings, change }, id, tone }: Props) {
  const canRun = tone === 'blocked';
  return (
    <Button
      aria-label={`pvecm expected 1: ${nodeName(id)}`}
      aria-disabled={!canRun}
      onClick={() => canRun && change({ forced: withIdToggled(settings.forced, id) })}
    >
      <code>pvecm expected 1</code>
    </Button>
  );
}

function FileCopy({ view: { text, settings, write, refused }, id, tone }: Props) {
  const version = settings.versions[id - 1] ?? 1;
  const isStale = version < Math.max(...settings.versions);
  return (
    <>
      <span class="draw-panel qx-file" key={version} data-tone={isStale ? 'degraded' : 'healthy'}>
        <code>{refused === id ? 'Permission denied' : 'probe.txt'}</code>
        <b>{text(isStale ? 'file.stale' : 'file.version', { version })}</b>
      </span>
      <Button
        aria-label={`${text('file.write')}: ${nodeName(id)}`}
        disabled={tone === 'failed'}
        onClick={() => write(id)}
      >
        {text('file.write')}
      </Button>
    </>
  );
}

export function NodeCard(props: Props) {
  const { view, id, tone } = props;
  const { text, topic, settings, change } = view;
  const isOff = tone === 'failed';
  const head = (
    <>
      <b>{nodeName(id)}</b>
      <PowerToggle
        text={text}
        name={nodeName(id)}
        isOn={!isOff}
        onToggle={() => change({ off: withIdToggled(settings.off, id) })}
      />
    </>
  );
  return (
    <NodeBox class="qx-node" head={head} tone={tone} isOff={isOff} style={{ '--at': id }}>
      <Status>{text(`node.${tone}`)}</Status>
      {TOPICS[topic].isEditable && <Guest {...props} />}
      {topic === 'override' && <Override {...props} />}
      {topic === 'files' && <FileCopy {...props} />}
    </NodeBox>
  );
}
