/** Options and response schemas of the `/access` endpoints. */
import { flag, integer, optional, type ResponseSchema, text } from '../api/schema.ts';
import type { OptionDeclaration } from '../pve-cli/declaration.ts';

export const userListOptions: readonly OptionDeclaration[] = [
  {
    name: 'enabled',
    type: 'boolean',
    description: 'List only enabled users (1) or only disabled users (0).',
  },
  { name: 'full', type: 'boolean', description: 'Also show the groups and API tokens of each user.' },
];

export const users: ResponseSchema = {
  kind: 'list',
  child: 'userid',
  properties: {
    userid: text,
    comment: optional(text),
    email: optional(text),
    enable: optional(flag),
    expire: optional(integer),
    firstname: optional(text),
    groups: optional(text),
    keys: optional(text),
    lastname: optional(text),
    'realm-type': optional(text),
    tokens: optional(text),
  },
};
export const groups: ResponseSchema = {
  kind: 'list',
  child: 'groupid',
  properties: { groupid: text, comment: optional(text), users: optional(text) },
};
export const roles: ResponseSchema = {
  kind: 'list',
  child: 'roleid',
  properties: { roleid: text, privs: optional(text), special: optional(flag) },
};
export const permissions: ResponseSchema = {
  kind: 'list',
  properties: { path: text, roleid: text, type: text, ugid: text, propagate: optional(flag) },
};
export const realms: ResponseSchema = {
  kind: 'list',
  child: 'realm',
  properties: { realm: text, type: text, comment: optional(text), tfa: optional(text) },
};
