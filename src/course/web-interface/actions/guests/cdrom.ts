/** The dialog fields for a CD/DVD drive's medium, used in the VM wizard and on the Hardware page. */
import { parseDiskEntry } from '#simulator/guests/disks.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import type { Context } from '../../action.ts';
import type { Field, Values } from '../../form.ts';
import { choice, fileOptions, labelledOptions, storageChoice } from './selectors.ts';

/**
 * Converts a drive setting such as `local:iso/debian.iso,media=cdrom` to field values. Undefined for a disk, a
 * cloud-init drive or further options.
 */
export function readCdrom(text: string): Values | undefined {
  const { volume, isCdrom, options } = parseDiskEntry('', text);
  if (!isCdrom || Object.keys(options).some((name) => name !== 'media' && name !== 'size')) return undefined;
  if (volume === 'none' || volume === 'cdrom') return { mediaType: volume };
  if (!volume.includes(':iso/')) return undefined;
  return { mediaType: 'iso', cdstorage: storageOf(volume), cdimage: volume };
}

export function cdromText({ mediaType = 'iso', cdimage = '' }: Values): string {
  return `${mediaType === 'iso' ? cdimage : mediaType},media=cdrom`;
}

/** Builds the fields for choosing a medium. When editing a drive, `before` holds its current values. */
export function cdromFields(context: Context, values: Values, before: Values = {}): Field[] {
  const { text } = context;
  const initial = before.mediaType ?? 'iso';
  const isDisabled = (values.mediaType ?? initial) !== 'iso';
  const storages = storageChoice(context, 'cdstorage', 'iso');
  const firstStorage = before.cdstorage ?? storages.initial;
  const storage = values.cdstorage ?? firstStorage;
  const options = labelledOptions({
    iso: text('useIso'),
    cdrom: text('usePhysicalDrive'),
    none: text('useNoMedia'),
  });
  return [
    { kind: 'radio', name: 'mediaType', label: text('cdDrive'), initial, options, isRequired: true },
    { ...storages, initial: firstStorage, isDisabled },
    {
      ...choice('cdimage', text('isoImage'), fileOptions(context, storage, 'iso')),
      initial: storage === before.cdstorage ? (before.cdimage ?? '') : '',
      isDisabled,
    },
  ];
}
