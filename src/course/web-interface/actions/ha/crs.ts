/** The CRS Settings dialog, which edits the `crs` line (cluster resource scheduling) of `datacenter.cfg`. */
import { datacenterConfig } from '#simulator/pmxcfs/datacenter.ts';
import { valueError } from '#simulator/settings/check.ts';
import { DATACENTER_OPTIONS } from '#simulator/settings/datacenter-options.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import type { Action, Context } from '../../action.ts';
import { commandLine, readArguments } from '../../command-line.ts';
import { hasFeature } from '../../features.ts';
import type { Field, Values } from '../../form.ts';
import type { Label } from '../../labels.ts';
import { DATACENTER } from '../../menus.ts';
import { switchValue } from './fields.ts';

const COMMAND = 'pvesh set /cluster/options';
const ON_START = 'ha-rebalance-on-start';
const AUTO = 'ha-auto-rebalance';
const CRS = DATACENTER_OPTIONS.crs;

/** Returns a value for every field, because a new `crs` line also resets the properties that it omits. */
function fieldValues(properties: Values): Values {
  return Object.fromEntries(
    Object.entries(CRS.format.properties ?? {}).map(([name, { type }]) => [
      name,
      type === 'boolean' ? switchValue(properties[name]) : (properties[name] ?? ''),
    ]),
  );
}

/** Automatic rebalancing needs a scheduler that knows the load, and its four settings need it to be on. */
function isAvailable(name: string, values: Values): boolean {
  if (!name.startsWith(AUTO)) return true;
  return (values.ha === 'static' || values.ha === 'dynamic') && (name === AUTO || values[AUTO] === '1');
}

function nonDefaultNames(values: Values): string[] {
  const defaults = fieldValues({});
  return Object.keys(defaults).filter((name) => values[name] !== defaults[name]);
}

function crsFields({ world, host, text }: Context, values: Values): Field[] {
  const saved = fieldValues(readProperties(datacenterConfig(world, host).crs ?? ''));
  const setting = (name: string, label: Label) => ({
    name,
    label: text(label),
    initial: saved[name] ?? '',
    isDisabled: !isAvailable(name, { ...saved, ...values }),
  });
  const byDefault = (value: string) => ({ placeholder: `${text('default')} (${value})` });
  const percent = { kind: 'number', minimum: 0, maximum: 100, hasDecimals: true } as const;
  return [
    {
      kind: 'choice',
      ...setting('ha', 'crs.mode'),
      ...byDefault('basic'),
      options: (['basic', 'static', 'dynamic'] as const).map((value) => ({
        value,
        label: text(`crs.${value}`),
      })),
    },
    { kind: 'switch', ...setting(ON_START, 'crs.onStart'), hint: text('crs.onStartHint') },
    { kind: 'switch', ...setting(AUTO, 'crs.auto'), hint: text('crs.autoHint') },
    { ...percent, ...setting(`${AUTO}-threshold`, 'crs.threshold'), ...byDefault('30') },
    {
      kind: 'choice',
      ...setting(`${AUTO}-method`, 'crs.method'),
      ...byDefault('bruteforce'),
      options: [
        { value: 'bruteforce', label: 'Bruteforce' },
        { value: 'topsis', label: 'TOPSIS' },
      ],
    },
    { kind: 'number', minimum: 0, ...setting(`${AUTO}-hold-duration`, 'crs.hold'), ...byDefault('3') },
    { ...percent, ...setting(`${AUTO}-margin`, 'crs.margin'), ...byDefault('10') },
  ];
}

export const editCrs: Action = {
  id: 'ha.crs',
  label: 'crs.settings',
  form: (context, values) => ({
    title: `${context.text('edit')}: ${context.text('crs.title')}`,
    fields: crsFields(context, values),
    hasLongLabels: true,
    submit: context.text('ok'),
  }),
  request({ host }, values) {
    const crs = nonDefaultNames(values)
      .filter((name) => isAvailable(name, values))
      .map((name) => `${name}=${values[name]}`)
      .join(',');
    return { host, line: commandLine(COMMAND.split(' '), crs ? { crs } : { delete: 'crs' }) };
  },
  recognize({ host, words }, world) {
    const crs = readArguments(words, COMMAND, { options: ['crs', 'delete'] })?.options.crs;
    if (crs === undefined || !hasFeature({ world, host }, 'haToolbar')) return undefined;
    const properties = readProperties(crs);
    const values = fieldValues(properties);
    const fitsDialog =
      valueError(CRS, crs) === undefined &&
      nonDefaultNames(values).every((name) => isAvailable(name, values));
    return fitsDialog ? [{ host, resource: DATACENTER, page: 'ha', action: 'ha.crs', values }] : undefined;
  },
};
