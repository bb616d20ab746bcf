interface Schema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
}

/** The fields and listed values of the exercise schema, such as `.guide.names.*.kind=node`, without the checks' arguments. */
export function schemaFields(root: Schema): ReadonlySet<string> {
  const fields = new Set<string>();
  function visit(schema: Schema, path: string): void {
    const { $ref, properties = {}, additionalProperties, items, anyOf = [], oneOf = [], allOf = [] } = schema;
    fields.add(path);
    for (const value of schema.enum ?? ('const' in schema ? [schema.const] : []))
      fields.add(`${path}=${value}`);
    for (const [name, field] of Object.entries(properties)) visit(field, `${path}.${name}`);
    if (typeof additionalProperties === 'object') visit(additionalProperties, `${path}.*`);
    if (items) visit(items, `${path}[]`);
    for (const option of [...anyOf, ...oneOf, ...allOf]) visit(option, path);
    const name = $ref?.replace('#/$defs/', '');
    const definition = name && !name.startsWith('check') && root.$defs?.[name];
    if (definition) visit(definition, path);
  }
  visit(root, '');
  return fields;
}
