/** Reduces a dialog of the simulated web interface to the menu path and the few fields that a figure shows. */
import { type Click, contextOf, fillForm } from '../../../../course/web-interface/action.ts';
import { findAction } from '../../../../course/web-interface/actions/index.ts';
import type { Field } from '../../../../course/web-interface/form.ts';
import type { Label } from '../../../../course/web-interface/labels.ts';
import { MENUS } from '../../../../course/web-interface/menus.ts';
import type { Lang } from '../../../../i18n/language.ts';
import type { Request, ShellWorld } from '../../../../shell/types.ts';
import { splitList } from '../../../../simulator/settings/values.ts';
import { clusterViewTexts } from '../../../../widgets/workbench/web-interface/texts.ts';

export type ShownField =
  | { readonly kind: 'text'; readonly label: string; readonly value: string }
  | { readonly kind: 'switch'; readonly label: string; readonly isOn: boolean }
  | {
      readonly kind: 'grid';
      readonly label: string;
      readonly numberLabel: string;
      readonly rows: readonly { readonly name: string; readonly number: string }[];
    };

export interface ShownDialog {
  /** The menu entries that lead to the page. */
  readonly path: readonly string[];
  /** The title of the table whose button opens the dialog. */
  readonly table: string;
  readonly title: string;
  readonly fields: readonly ShownField[];
  readonly submit: string;
}

/** A click on a page of the datacenter, with the names of the fields to show. */
export interface DialogSpec extends Click {
  readonly action: string;
  readonly table: Label;
  readonly shown: readonly string[];
}

function showField(field: Field, value: string): ShownField {
  if (field.kind === 'switch') return { kind: 'switch', label: field.label, isOn: value === '1' };
  if (field.kind === 'grid') {
    const rows = splitList(value).map((item) => {
      const [name = '', number = ''] = item.split(':');
      return { name, number };
    });
    return { kind: 'grid', label: field.columns[0] ?? '', numberLabel: field.numberColumn ?? '', rows };
  }
  const option = 'options' in field ? field.options.find((one) => one.value === value) : undefined;
  return { kind: 'text', label: field.label, value: option?.label ?? value };
}

/**
 * Fills in the dialog and returns what it shows, and the request that submitting it sends.
 * @throws Error if the web interface does not accept the values
 */
export function fillDialog(
  world: ShellWorld,
  spec: DialogSpec,
  lang: Lang,
): { readonly dialog: ShownDialog; readonly request: Request } {
  const text = clusterViewTexts(lang);
  const context = contextOf({ world, host: spec.host, text }, spec);
  const action = findAction(spec.action);
  const filled = action && fillForm(action, context, spec.values ?? {});
  if (!action?.request || !filled?.isValid) throw new Error(`Cannot submit the dialog "${spec.action}".`);
  const entry = MENUS.datacenter.find(({ id }) => id === spec.page);
  const pages = [entry?.parent, entry?.id].flatMap((id) => (id ? [text(`page.${id}`)] : []));
  const fields = filled.form.fields.filter(({ name }) => spec.shown.includes(name));
  return {
    dialog: {
      path: [text('datacenter'), ...pages],
      table: text(spec.table),
      title: filled.form.title,
      fields: fields.map((field) => showField(field, filled.values[field.name] ?? '')),
      submit: filled.form.submit,
    },
    request: action.request(context, filled.values),
  };
}
