declare module '*?worker&inline' {
    const Constructor: new () => Worker;
    export default Constructor;
}
declare module '*.css';
interface ImportMeta {
    /** The files that match, by their paths. */
    glob<Content>(pattern: string, options: object): Readonly<Record<string, Content>>;
}
