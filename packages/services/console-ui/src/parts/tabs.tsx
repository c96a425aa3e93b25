interface TabsProps {
  readonly label: string;
  /** The address of each tab by its text. */
  readonly tabs: Readonly<Record<string, string>>;
  readonly current: string;
}

/** A row of tabs. They are links, so that each has an address to share. */
export function Tabs({ label, tabs, current }: TabsProps) {
  return (
    <nav class="tabs" aria-label={label}>
      {Object.entries(tabs).map(([text, href]) => (
        <a key={text} href={href} aria-current={text === current ? 'page' : undefined}>
          {text}
        </a>
      ))}
    </nav>
  );
}
