/* Stands in for gnuplot in tests/windows.sh. It takes a script only on its standard input, and
 * ends lines with CR LF. */
#include <stdio.h>
#include <string.h>

int main(int argc, char **argv)
{
    char line[4096];
    int plots = 0;
    if (argc == 2 && strcmp(argv[1], "--version") == 0) {
        return puts("gnuplot 5.4 patchlevel 4") < 0;
    }
    while (fgets(line, sizeof line, stdin) != NULL) {
        plots += strncmp(line, "plot ", 5) == 0;
    }
    return argc != 2 || plots != 1 || puts("<?xml version=\"1.0\"?>\n<svg\n>\n</svg>") < 0;
}
