export const CLIENT = `
  import { type Client, createClient, json, MoldauError, string } from '@moldau/client';
  declare const client: Client;`;

const SHOP = `${CLIENT}
  interface Order { item: string; count: number }
  interface Invoice { total: number }
  interface Mail { to: string }
  declare const order: Order;
  declare const reminder: Mail;
  declare function invoiceFor(order: Order): Promise<Invoice>;
  declare function sendMail(mail: Mail, attempt: number): Promise<void>;
  const producer = client.producer({ value: json<Mail>() });`;

export const CLIENT_CONTEXTS: Readonly<Record<string, string>> = {
  'reference/client': SHOP,
  'reference/jobs': `${SHOP}
    import { defineQueue, defineTopic } from '@moldau/client';`,
};
