/** The client id of a program that names none. Quotas match it, so it must not change. */
export const CLIENT_ID_DEFAULT = 'moldau';
