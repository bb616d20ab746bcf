/** Encodes the state of the MDX tag `<FromAToB>` in the URL, and also decodes its legacy format, a pool and a target. */
import { gameOfRequest, type PlanRequest } from '#course/models/expand-pool/plan-request.ts';
import { maxRackSlots, versions } from '#course/models/pool-setup/design.ts';
import { MAX_USED } from '#course/models/pool-setup/rows.ts';
import { linkCodec, list, oneOf, optional, row, type SettingsCodec, whole } from '../../../authoring.ts';
import { diskColumns, placesFormat, vdevsFormat } from './row-formats.ts';
import { ashiftFormat, type Settings, withLegacyLinks } from './settings.ts';

/** The tool's settings for a request: its pool, with "Plan any layout" open on its target. */
const settingsOf = (request: PlanRequest): Settings => ({
  ...gameOfRequest(request),
  question: 'plan',
  wanted: request.wanted,
});

export function planCodec(id: string, initial: PlanRequest): SettingsCodec<Settings> {
  const legacy = linkCodec(id, initial, {
    start: vdevsFormat,
    wanted: vdevsFormat,
    free: list(row('.', diskColumns), '~', maxRackSlots),
    version: ['zfs', oneOf(versions)],
    used: whole(0, MAX_USED),
    ashift: optional(ashiftFormat),
    places: placesFormat,
  });
  return withLegacyLinks(legacy, { pool: 'start', required: 'wanted' }, settingsOf);
}
