import type pg from 'pg';

/**
 * Logs in only with SCRAM-SHA-256-PLUS, which proves that the other end of the TLS connection knows the password. By itself
 * pg uses that mechanism if the server offers it, and otherwise any other.
 */
export async function connectWithBinding(client: pg.Client): Promise<void> {
  const { connection } = client;
  const refusal = new Error('channel binding is required, but this login lacks TLS or SCRAM-SHA-256-PLUS');
  // These listeners run before those of pg, so nothing of the password is sent.
  const refuse = (): void => void connection.stream.destroy(refusal);
  connection.on('authenticationCleartextPassword', refuse).on('authenticationMD5Password', refuse);
  connection.on('authenticationSASL', ({ mechanisms }: { mechanisms: string[] }) => {
    if (!mechanisms.includes('SCRAM-SHA-256-PLUS')) refuse();
  });
  let isProven = false;
  // pg checks the proof in this message.
  connection.on('authenticationSASLFinal', () => {
    isProven = true;
  });
  await client.connect();
  if (!isProven) throw refusal;
}
