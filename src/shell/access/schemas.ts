/** Response schemas of the `/access` endpoints. */
import { flag, integer, optional, type Returns, text } from '../api/schema.ts';

export const users: Returns = {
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
export const groups: Returns = {
  kind: 'list',
  child: 'groupid',
  properties: { groupid: text, comment: optional(text), users: optional(text) },
};
export const roles: Returns = {
  kind: 'list',
  child: 'roleid',
  properties: { roleid: text, privs: optional(text), special: optional(flag) },
};
export const permissions: Returns = {
  kind: 'list',
  properties: { path: text, roleid: text, type: text, ugid: text, propagate: optional(flag) },
};
export const realms: Returns = {
  kind: 'list',
  child: 'realm',
  properties: { realm: text, type: text, comment: optional(text), tfa: optional(text) },
};
