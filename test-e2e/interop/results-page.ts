/** The text of docs/reference/tested-clients.md. Each of its tables comes from another test file. */

export type Section = 'Features' | 'Logins';

const HEAD = `# Tested Kafka clients

\`npm run interop -- --table\` writes this page from its results. \`–\` means that the client lacks the feature. The column Java is Kafka's own client.
[Connect a Kafka client](../guide/kafka-clients.md) has examples and pitfalls. sarama 1.63 and kafka-go 0.4.51 are tested with their defaults, through a rolling restart and a kill of all nodes.`;

const SECTIONS: readonly (readonly [Section, string])[] = [
  ['Features', "Each feature is tried with each client. The same command also tests Kafka's console tools."],
  [
    'Logins',
    `Each login is tried over TLS on [a locked cluster](../guide/security.md). \`yes\` means that the client wrote a record with the right credentials, and
nothing with wrong ones. Debian's kcat cannot fetch OAuth tokens.`,
  ],
];

/** Returns the whole page. Of the previous page it keeps only the tables that are not given. */
export function pageWith(previous: string, tables: Partial<Record<Section, string>>): string {
  const sections = SECTIONS.flatMap(([name, text]) => [`## ${name}`, text, tables[name] ?? tableOf(previous, name)]);
  return `${[HEAD, ...sections].join('\n\n')}\n`;
}

function tableOf(page: string, name: Section): string {
  const section = page.split('\n## ').find((text) => text.startsWith(`${name}\n`));
  const rows = section?.match(/^\|.*$/gm);
  if (!rows) throw new Error(`the page has no table under "${name}": restore it from git`);
  return rows.join('\n');
}
