"""Reads Word files with python-docx, which shares no code with clustersim.

Usage: read_test.py PROGRAM
"""
import io
import os
import re
import struct
import subprocess
import sys
import tempfile
import unittest
import zipfile
import zlib

import docx
from docx.enum.section import WD_ORIENT
from docx.oxml.ns import qn
from docx.shared import Cm, Pt
from lxml import etree

PROGRAM = os.path.abspath(sys.argv.pop(1))
ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "..", ".."))
SCENARIO = ROOT + "/scenarios/xprotect/xp-owner-power-loss.json"
YEARS = ["--years", "20"]

# The order of the children of these elements in ECMA-376, as far as clustersim writes them.
ORDERS = {
    "pPr": "pStyle keepNext keepLines pageBreakBefore widowControl numPr pBdr tabs "
           "suppressAutoHyphens spacing ind jc outlineLvl rPr",
    "rPr": "rStyle rFonts b bCs noProof vanish color sz szCs u rtl lang",
    "style": "name basedOn next qFormat pPr rPr tblPr",
    "tblPr": "tblStyle tblW tblInd tblBorders tblLayout tblCellMar tblLook",
    "tcPr": "tcW tcMar vAlign",
    "numbering": "abstractNum num",
}


def run(*arguments):
    return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True,
                          env={**os.environ, "SOURCE_DATE_EPOCH": "1767225600"})


def png(width, height):
    def chunk(kind, data):
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))
    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0))
            + chunk(b"IDAT", zlib.compress((b"\0" + b"\x60" * width) * height)) + chunk(b"IEND", b""))


def read(name):
    with open(name, "rb") as file:
        return file.read()


def write(name, content):
    with open(name, "wb") as file:
        file.write(content)


def text_of(element):
    return "\n".join("".join(t.text or "" for t in p.iter(qn("w:t")))
                     for p in element.iter(qn("w:p"))).replace("\xa0", " ")


def values(element, name, attribute="w:val"):
    return [found.get(qn(attribute)) for found in element.iter(qn(name))]


class WordFiles(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        os.chdir(cls.folder.name)
        run("run", SCENARIO, "--runs", "1", "--trace", "t.jsonl")

    @classmethod
    def tearDownClass(cls):
        cls.folder.cleanup()

    def make(self, *arguments):
        result = run(*arguments)
        self.assertIn(result.returncode, (0, 1, 4), result.stderr)
        return result

    def open(self, name):
        """The document, after checks of what Word would refuse or show wrongly."""
        document = docx.Document(name)
        body = document.element.body
        with zipfile.ZipFile(name) as archive:
            self.assertIsNone(archive.testzip())
            names = archive.namelist()
            self.assertEqual(len(names), len({name.lower() for name in names}))
            trees = {name: etree.fromstring(archive.read(name)) for name in names
                     if name.endswith((".xml", ".rels"))}
        ids = values(trees["word/styles.xml"], "w:style", "w:styleId")
        self.assertEqual(len(ids), len(set(ids)))
        for reference in ("w:pStyle", "w:rStyle", "w:tblStyle"):
            self.assertLessEqual(set(values(body, reference)), set(ids))
        lists = values(trees["word/numbering.xml"], "w:num", "w:numId")
        self.assertEqual(len(lists), len(set(lists)))
        self.assertLessEqual(set(values(body, "w:numId")), set(lists))
        self.assertLessEqual(set(body.xpath("//@r:id | //@r:embed")), set(document.part.rels))
        self.assertLessEqual(set(body.xpath("//@w:anchor")), set(values(body, "w:bookmarkStart", "w:name")))
        self.assertCountEqual(values(body, "w:bookmarkStart", "w:id"), values(body, "w:bookmarkEnd", "w:id"))
        marks = values(body, "w:fldChar", "w:fldCharType")
        self.assertEqual(marks, ["begin", "separate", "end"] * (len(marks) // 3))
        self.assertTrue(all(picture.get("descr") for picture in body.iter(qn("wp:docPr"))))
        for table in body.iter(qn("w:tbl")):
            grid = values(table, "w:gridCol", "w:w")
            self.assertGreater(min(map(int, grid)), 0)
            for row in table.iter(qn("w:tr")):
                self.assertEqual(values(row, "w:tcW", "w:w"), grid)
        return document, trees

    def check_order(self, tree):
        for name, order in ORDERS.items():
            for element in tree.iter(qn("w:" + name)):
                places = [order.split().index(etree.QName(child).localname) for child in element]
                self.assertEqual(places, sorted(places), name)

    def test_each_kind_has_the_sections_of_its_web_page(self):
        self.make("init", "design", "d.json", "--template", "sql")
        self.make("init", "design", "e.json", "--template", "sql", "--witness", "none")
        self.make("run", SCENARIO, "--runs", "1", "--seed", "2", "--trace", "u.jsonl")
        kinds = {
            "run": ["run", SCENARIO, "--runs", "3", "--full", "--report"],
            "runs": ["report", "t.jsonl", "u.jsonl", "--out"],
            "check": ["check", "e.json", "--report"],
            "campaign": ["campaign", "d.json", *YEARS, "--report"],
            "compare": ["compare", "d.json", "e.json", *YEARS, "--report"],
            "sweep": ["sweep", "d.json", "--vary", "Cluster.SameSubnetThreshold=5,20", *YEARS, "--report"],
            "weak": ["weak-points", "d.json", "--single-only", "--report"],
            "incident": ["import", ROOT + "/docs/example-export", "--incident", "1", "--report"],
            "assess": ["assess", "d.json", *YEARS, "--target", "SQL Server=99%", "--test-plan",
                       "plan.docx", "--test-plan", "plan.html", "--report"],
        }
        for kind, command in kinds.items():
            self.make(*command, kind + ".docx", command[-1], kind + ".html")
        for kind in [*kinds, "plan"]:
            with self.subTest(kind):
                document, trees = self.open(kind + ".docx")
                for tree in trees.values():
                    self.check_order(tree)
                sections = [p.text for p in document.paragraphs if p.style.name == "Heading 1"]
                page = read(kind + ".html").decode()
                parts = [p for p in document.paragraphs if p.style.name == "Part Title"]
                self.assertEqual(len(sections) + len(parts), page.count("<h2"))
                self.assertGreater(len(sections), 1)
                contents = [text_of(p._p) for p in document.paragraphs if p.style.name == "toc 1"]
                self.assertEqual(contents, [s.replace("\xa0", " ") for s in sections[len(sections) - len(contents):]])
                self.assertRegex(text_of(document.sections[0].footer._element), r"Page \d+ of \d+")
                self.assertTrue(document.core_properties.title)

    def test_user_text_stays_text_and_the_bytes_stay_the_same(self):
        typed = "</w:t><&>\"' שלום עולם مرحبا 東京 😀 \x07\u202e"
        shown = typed[:-2] + "<07><202E>"
        options = [f"--{name}={name} {typed}" for name in
                   ("title", "customer", "site", "author", "confidentiality", "introduction", "conclusion")]
        for name in ("x.docx", "y.docx"):
            self.make("report", "t.jsonl", "-o", name, "--paper", "letter", *options)
        self.assertEqual(read("x.docx"), read("y.docx"))
        document, _ = self.open("x.docx")
        section = document.sections[0]
        for option in options:
            self.assertIn(option[2:option.index("=")] + " " + shown, text_of(document.element))
        self.assertIn("customer " + shown, text_of(section.header._element))
        self.assertIn("confidentiality " + shown, text_of(section.footer._element))
        self.assertEqual(document.core_properties.author, "author " + shown)
        self.assertEqual(section.page_width.inches, 8.5)

    def test_logos(self):
        svg = '<svg xmlns="http://www.w3.org/2000/svg" width="80" height="10">%s</svg>'
        jpeg = b"\xff\xd8\xff\xe0\0\4--\xff\xc2\0\x0b\x08" + struct.pack(">HH", 10, 80) + b"\1\1\x11\0\xff\xd9"
        for logo, warns in ((png(80, 10), False), (jpeg, False),
                            ((svg % '<rect width="5" height="5"/>').encode(), False),
                            ((svg % '<image width="5" height="5" href="data:,"/>').encode(), True)):
            write("logo", logo)
            result = self.make("report", "t.jsonl", "--short", "-o", "logo.docx", "--logo", "logo")
            document, _ = self.open("logo.docx")
            self.assertEqual("with a logo that may lack" in result.stderr, warns)
            self.assertAlmostEqual(document.inline_shapes[0].width / document.inline_shapes[0].height, 8, 1)
            self.assertIn(logo, [r.target_part.blob for r in document.part.rels.values() if not r.is_external])

    def test_a_template_gives_styles_page_header_and_footer(self):
        template = docx.Document()
        template.styles["Heading 1"].font.size = Pt(23)
        template.add_paragraph("Text of the template")
        section = template.sections[0]
        section.left_margin = Cm(4)
        section.different_first_page_header_footer = True
        section.first_page_header.paragraphs[0].text = "First page"
        section.header.paragraphs[0].add_run().add_picture(io.BytesIO(png(30, 10)))
        section.footer.paragraphs[0].text = "Ortega Consulting"
        wide = template.add_section()
        wide.orientation, wide.page_width, wide.page_height = WD_ORIENT.LANDSCAPE, Cm(30), Cm(21)
        template.save("house.docx")
        write("cover.json", b'{"wordTemplate": "house.docx"}')
        self.make("report", "t.jsonl", "-o", "styled.docx", "--cover", "cover.json")
        document, _ = self.open("styled.docx")
        section = document.sections[0]
        self.assertEqual(document.styles["Heading 1"].font.size, Pt(23))
        self.assertAlmostEqual(section.left_margin.cm, 4, 2)
        self.assertEqual(section.orientation, WD_ORIENT.PORTRAIT)
        self.assertEqual(text_of(section.first_page_header._element), "First page")
        self.assertEqual(
            text_of(section.footer._element),
            "Ortega Consulting\nSimulation result, not measured on a live system.Page 1 of 1",
        )
        self.assertEqual([r.target_part.blob for r in section.header.part.rels.values()], [png(30, 10)])
        self.assertNotIn("Text of the template", text_of(document.element))
        room = section.page_width - section.left_margin - section.right_margin
        self.assertLessEqual(max(shape.width for shape in document.inline_shapes), room)

    def test_a_report_without_its_controls_as_template_loses_its_customer(self):
        self.make("report", "t.jsonl", "--short", "-o", "first.docx", "--title", "Earlier <1>",
                  "--customer", "Earlier & Co", "--report-number", "Earlier")
        first = docx.Document("first.docx")
        section = first.sections[0]
        for edge in (section.header, section.footer, section.first_page_footer):
            etree.strip_elements(edge._element, qn("w:sdtPr"))
        first.save("first.docx")
        self.make("report", "t.jsonl", "--short", "-o", "next.docx", "--customer", "Later",
                  "--word-template", "first.docx")
        self.assertIn("Later", text_of(self.open("next.docx")[0].sections[0].header._element))
        self.assertNotIn(b"Earlier", read("next.docx"))

    def test_unusable_templates_are_refused_before_anything_is_written(self):
        docx.Document().save("good.docx")
        with zipfile.ZipFile("good.docx") as good, zipfile.ZipFile("bomb.docx", "w", zipfile.ZIP_DEFLATED) as bomb:
            for name in good.namelist():
                bomb.writestr(name, good.read(name) + b" " * (65 << 20 if name == "word/styles.xml" else 0))
        with open("huge.docx", "wb") as file:
            file.truncate(65 << 20)
        compound = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
        write("empty.docx", b"")
        write("text.docx", b"{\\rtf1}")
        write("cut.docx", read("good.docx")[:-100])
        write("old.docx", compound)
        write("secret.docx", compound + "EncryptedPackage".encode("utf-16-le"))
        for name, reason in dict(bomb="too large when it is unpacked", huge="the maximum is 64 MiB",
                                 empty="an empty file", text="another kind of file", cut="damaged",
                                 old="the old Office format", secret="an encrypted file").items():
            result = run("run", SCENARIO, "--report", "never.docx", "--word-template", name + ".docx")
            self.assertEqual((result.returncode, result.stdout), (2, ""), name)
            self.assertRegex(result.stderr, f'--word-template "{name}.docx".*{re.escape(reason)}')
        self.assertFalse(os.path.exists("never.docx"))

    def test_neither_a_template_nor_an_edited_report_is_replaced(self):
        for _ in range(2):
            self.assertEqual(run("report", "t.jsonl", "--short", "-o", "own.docx").returncode, 0)
        write("own.json", b'{"wordTemplate": "own.docx"}')
        for options in (["--word-template", "own.docx"], ["--cover", "own.json"]):
            result = run("report", "t.jsonl", "-o", "own.docx", *options)
            self.assertEqual(result.returncode, 2)
            self.assertIn("would overwrite an input file", result.stderr)
        docx.Document("own.docx").save("own.docx")
        edited = read("own.docx")
        result = run("report", "t.jsonl", "-o", "own.docx")
        self.assertEqual((result.returncode, read("own.docx")), (2, edited))
        self.assertIn("would overwrite a Word file that was edited", result.stderr)


unittest.main()
