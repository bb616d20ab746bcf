/** Node > Disks, and the S.M.A.R.T. window. */
import type { Context } from '#course/web-interface/action.ts';
import { initializeDisk, showSmart, wipeDisk } from '#course/web-interface/actions/storage/disks.ts';
import { type DiskRow, diskRows, partitionRows } from '#shell/api/disks.ts';
import { attributesText, smartDisk } from '#shell/programs/block/smart-text.ts';
import { cephClusterOf } from '#simulator/ceph/config.ts';
import { findDisk } from '#simulator/hardware/disks.ts';
import { bytesText } from '#simulator/os/format.ts';
import type { Part, Row, WindowContent } from '../../panel.ts';

const TYPES = { ssd: 'SSD', hdd: 'Hard Disk', nvme: 'nvme' } as const;

function usageText({ world, node, text }: Context, { devpath, used }: DiskRow): string {
  const osd = cephClusterOf(world, node)?.osds.find(
    ({ host, device }) => host === node && `/dev/${device}` === devpath,
  );
  return osd ? `${used}, Ceph (OSD.${osd.id})` : (used ?? text('no'));
}

function rowsOf(context: Context, disk: DiskRow): Row[] {
  const { world, node, text } = context;
  const { devpath, type, size, model, serial, health, wearout } = disk;
  const gpt = text(disk.gpt ? 'yes' : 'no');
  const partitions = partitionRows(world, node, devpath).map(
    ({ devpath: id, used = text('no'), size: bytes }): Row => ({
      id,
      level: 1,
      cells: [id, 'partition', used, bytesText(bytes), gpt, '', '', '', ''],
    }),
  );
  const usage = partitions.length > 0 ? 'partitions' : usageText(context, disk);
  const smart = health === 'PASSED' ? health : ({ text: health, mark: 'error' } as const);
  const cells = [devpath, TYPES[type], usage, bytesText(size), gpt, model, serial, smart, wearout];
  return [{ id: devpath, cells }, ...partitions];
}

export function disksPage(context: Context): Part[] {
  const { world, node, text } = context;
  const head = [text('device'), text('type'), text('usage'), text('size'), 'GPT', text('model')];
  return [
    {
      kind: 'table',
      title: text('page.disks'),
      hidesTitle: true,
      head: [...head, text('serial'), 'S.M.A.R.T.', text('disk.wearout')],
      minor: [1, 4, 5, 8],
      tools: [showSmart, initializeDisk, wipeDisk],
      open: showSmart,
      rows: diskRows(world, node).flatMap((disk) => rowsOf(context, disk)),
    },
  ];
}

export function smartWindow({ world, node, text, row = '' }: Context): WindowContent {
  const title = `${text('disk.smartValues')} (${row})`;
  const disk = findDisk(world, node, row.replace('/dev/', ''));
  if (!disk || disk.isPulled) return { title, parts: [{ kind: 'message', title: text('disk.noSmart') }] };
  const smart = smartDisk(disk);
  if (smart.isNvme)
    return { title, parts: [{ kind: 'log', title, lines: attributesText(smart).trim().split('\n') }] };
  const rows = smart.attributes.map(({ id, name, value, threshold, errorPercent }) => ({
    id: name,
    cells: [id, name, errorPercent, value, threshold, value <= threshold ? 'NOW' : '-'].map(String),
  }));
  const labels = ['attribute', 'value', 'normalized', 'threshold', 'failing'] as const;
  const head = ['ID', ...labels.map((label) => text(`smart.${label}`))];
  return { title, parts: [{ kind: 'table', title, hidesTitle: true, head, rows }] };
}
