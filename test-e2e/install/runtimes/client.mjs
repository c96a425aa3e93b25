import { createClient } from '@moldau/client';
import { roundTrip } from './round-trip.mjs';

async function main(addresses) {
  for (const address of addresses) await roundTrip(address);
  // The default logger writes the warning.
  await createClient({ bootstrap: addresses.slice(0, 1), clientID: 'misspelt' }).close();
}

// A bundle in CommonJS cannot await it here.
main(process.argv.slice(2)).catch((error) => {
  process.stderr.write(`${error.stack}\n`);
  process.exitCode = 1;
});
