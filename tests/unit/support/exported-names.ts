import { readFileSync } from 'node:fs';
import path from 'node:path';
import ts from 'typescript';

function reexportedNames(file: string, { moduleSpecifier, exportClause }: ts.ExportDeclaration): string[] {
  const available =
    moduleSpecifier && ts.isStringLiteral(moduleSpecifier)
      ? exportedNames(path.join(file, '..', moduleSpecifier.text))
      : undefined;
  if (!exportClause) return available ?? [];
  if (ts.isNamespaceExport(exportClause)) return [exportClause.name.text];
  return exportClause.elements
    .filter(({ name, propertyName = name }) => available?.includes(propertyName.text) ?? true)
    .map(({ name }) => name.text);
}

/** The names that a module exports, including types, which `import()` cannot see. A broken re-export is left out. */
export function exportedNames(file: string): string[] {
  const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest, true);
  return source.statements.flatMap((statement) => {
    if (ts.isExportDeclaration(statement)) return reexportedNames(file, statement);
    if (!statement.getText().startsWith('export ')) return [];
    const declarations: readonly ts.NamedDeclaration[] = ts.isVariableStatement(statement)
      ? statement.declarationList.declarations
      : [statement as ts.DeclarationStatement];
    return declarations.flatMap(({ name }) => name?.getText() ?? []);
  });
}
